<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
	xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>id.kabar</groupId>
		<artifactId>kabar</artifactId>
		<version>${revision}</version>
		<relativePath>../../pom.xml</relativePath>
	</parent>

	<artifactId>one-server</artifactId>
	<description>The kabar commands for production on one server: init, backup, restore and upgrade.</description>

	<properties>
		<cyclonedx.skip>true</cyclonedx.skip> <!-- no image has it -->
		<kabar.executable>true</kabar.executable>
		<start-class>id.kabar.oneserver.cli.ServerCli</start-class>
	</properties>

	<dependencies>
		<dependency>
			<groupId>id.kabar</groupId>
			<artifactId>operator-cli</artifactId>
		</dependency>
		<dependency>
			<groupId>id.kabar</groupId>
			<artifactId>shared-rules</artifactId>
		</dependency>
		<dependency>
			<groupId>info.picocli</groupId>
			<artifactId>picocli</artifactId>
		</dependency>
		<dependency>
			<groupId>tools.jackson.core</groupId>
			<artifactId>jackson-databind</artifactId>
		</dependency>
		<dependency>
			<groupId>org.junit.jupiter</groupId>
			<artifactId>junit-jupiter</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.assertj</groupId>
			<artifactId>assertj-core</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-jar-plugin</artifactId>
				<configuration>
					<archive>
						<manifest>
							<classpathPrefix>./</classpathPrefix>
						</manifest>
						<manifestEntries>
							<!-- What the command prints as its version -->
							<Implementation-Version>${project.version} (commit ${buildNumber})</Implementation-Version>
						</manifestEntries>
					</archive>
				</configuration>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-dependency-plugin</artifactId>
				<executions>
					<execution>
						<id>lib</id>
						<configuration>
							<!-- Beside the jar, as in the folder lib of a release -->
							<outputDirectory>${project.build.directory}</outputDirectory>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<configuration>
					<environmentVariables>
						<TZ>Europe/Berlin</TZ> <!-- in UTC, a test cannot tell whether a printed time is local -->
					</environmentVariables>
				</configuration>
			</plugin>
		</plugins>
	</build>
</project>
