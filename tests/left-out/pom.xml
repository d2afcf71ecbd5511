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

	<artifactId>left-out</artifactId>
	<packaging>pom</packaging>
	<description>Ends the build by naming the tests that it did not run.</description>

	<!-- Only to make this the last module of a parallel build -->
	<dependencies>
		<dependency>
			<groupId>id.kabar</groupId>
			<artifactId>system-tests</artifactId>
			<version>${project.version}</version>
			<type>pom</type>
			<exclusions>
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>id.kabar</groupId>
			<artifactId>container-tests</artifactId>
			<version>${project.version}</version>
			<type>pom</type>
			<exclusions>
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>id.kabar</groupId>
			<artifactId>benchmarks</artifactId>
			<version>${project.version}</version>
			<type>pom</type>
			<exclusions>
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-antrun-plugin</artifactId>
				<executions>
					<execution>
						<phase>verify</phase>
						<goals>
							<goal>run</goal>
						</goals>
						<configuration>
							<target xmlns:if="ant:if">
								<pathconvert property="slow" pathsep=", ">
									<sort>
										<fileset dir="${project.basedir}/../.." includes="**/src/test/java/**/*.java" excludes="**/target/**">
											<contains text='@Tag("slow")'/>
										</fileset>
									</sort>
									<regexpmapper from="(\w+)\.java$" to="\1"/>
								</pathconvert>
								<echo level="info" if:true="${kabar.quick-tier}" message="Left out: the tests tagged slow, in ${slow}."/>
								<echo level="info" if:true="${kabar.quick-tier}"
									message="They start their own stack or need another program, such as Docker, Postfix or Chromium. Run them with: ./mvnw verify -Pall"/>
								<echo level="info" message="Left out: the long proofs. List them with: ./kabar prove --list"/>
							</target>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>
</project>
