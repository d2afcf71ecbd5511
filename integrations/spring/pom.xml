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

	<artifactId>kabar-spring-boot-starter</artifactId>
	<description>A JavaMailSender that writes to kabar_outbox in the application's transaction.</description>

	<properties>
		<java.version>17</java.version>
	</properties>

	<dependencies>
		<!-- Provided, so that the starter cannot change an application's version of Spring Boot -->
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-mail</artifactId>
			<scope>provided</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-data-jpa</artifactId>
			<scope>provided</scope>
		</dependency>
		<dependency>
			<groupId>org.jspecify</groupId>
			<artifactId>jspecify</artifactId>
			<scope>provided</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-actuator</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>id.kabar</groupId>
			<artifactId>embedded-servers</artifactId> <!-- test-servers requires Spring Boot 4 -->
			<scope>test</scope>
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
		<dependency>
			<groupId>tools.jackson.core</groupId>
			<artifactId>jackson-databind</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>com.h2database</groupId>
			<artifactId>h2</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>com.github.davidmoten</groupId>
			<artifactId>subethasmtp</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<finalName>${project.artifactId}-${project.version}</finalName>
		<plugins>
			<plugin>
				<!-- install-file installs the POM inside the jar, which therefore must have no parent -->
				<groupId>org.codehaus.mojo</groupId>
				<artifactId>flatten-maven-plugin</artifactId>
				<configuration>
					<flattenMode>defaults</flattenMode>
				</configuration>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-failsafe-plugin</artifactId>
				<configuration>
					<systemPropertyVariables>
						<kabar.version>${project.version}</kabar.version>
					</systemPropertyVariables>
				</configuration>
				<executions>
					<execution>
						<!-- The same classes and tests, with the other version's libraries -->
						<id>oldest-spring-boot</id>
						<goals>
							<goal>integration-test</goal>
						</goals>
						<configuration>
							<reportsDirectory>${project.build.directory}/oldest-spring-boot-reports</reportsDirectory>
							<systemPropertyVariables>
								<expected-spring-boot>${oldest-spring-boot.version}</expected-spring-boot>
							</systemPropertyVariables>
							<classpathDependencyScopeExclude>compile</classpathDependencyScopeExclude> <!-- includes provided -->
							<classpathDependencyExcludes>
								<exclude>org.springframework*:*</exclude>
								<exclude>io.micrometer:*</exclude>
							</classpathDependencyExcludes>
							<additionalClasspathDependencies>
								<dependency>
									<groupId>org.springframework.boot</groupId>
									<artifactId>spring-boot-starter-mail</artifactId>
									<version>${oldest-spring-boot.version}</version>
								</dependency>
								<dependency>
									<groupId>org.springframework.boot</groupId>
									<artifactId>spring-boot-starter-data-jpa</artifactId>
									<version>${oldest-spring-boot.version}</version>
								</dependency>
								<dependency>
									<groupId>org.springframework.boot</groupId>
									<artifactId>spring-boot-starter-actuator</artifactId>
									<version>${oldest-spring-boot.version}</version>
								</dependency>
							</additionalClasspathDependencies>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>
</project>
