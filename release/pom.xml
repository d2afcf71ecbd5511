<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
	xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>id.kabar</groupId>
		<artifactId>kabar</artifactId>
		<version>${revision}</version>
	</parent>

	<artifactId>kabar-release</artifactId>
	<description>The release archive: CLI, services and manual.</description>

	<properties>
		<name>kabar-${project.version}</name>
		<starter>kabar-spring-boot-starter-${project.version}</starter>
		<maven.test.skip>false</maven.test.skip> <!-- the installation is tried here alone -->
	</properties>

	<dependencies>
		<!-- The class path of the command, and of the Dockerfile's AOT training -->
		<dependency>
			<groupId>id.kabar</groupId>
			<artifactId>developer-cli</artifactId>
		</dependency>
		<!-- Provided: their libraries go to services/lib, and the command needs none of those -->
		<dependency>
			<groupId>id.kabar</groupId>
			<artifactId>order-service</artifactId>
			<version>${project.version}</version>
			<scope>provided</scope>
		</dependency>
		<dependency>
			<groupId>id.kabar</groupId>
			<artifactId>outbox-relay</artifactId>
			<version>${project.version}</version>
			<scope>provided</scope>
		</dependency>
		<dependency>
			<groupId>id.kabar</groupId>
			<artifactId>notification-service</artifactId>
			<version>${project.version}</version>
			<scope>provided</scope>
		</dependency>
		<dependency>
			<groupId>id.kabar</groupId>
			<artifactId>email-stub</artifactId>
			<version>${project.version}</version>
			<scope>provided</scope>
		</dependency>
		<dependency>
			<groupId>id.kabar</groupId>
			<artifactId>kabar-spring-boot-starter</artifactId>
			<version>${project.version}</version>
			<scope>provided</scope>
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
			<groupId>id.kabar</groupId>
			<artifactId>test-servers</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-failsafe-plugin</artifactId>
				<configuration>
					<systemPropertyVariables>
						<ARCHIVE>${project.build.directory}/${name}.tar.gz</ARCHIVE>
						<VERSION>${project.version}</VERSION>
						<!-- About those of a runtime that one can download: none of the developers' programs -->
						<RUNTIME_MODULES>java.se,jdk.charsets,jdk.crypto.cryptoki,jdk.jfr,jdk.localedata,jdk.management,jdk.naming.dns,jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs</RUNTIME_MODULES>
					</systemPropertyVariables>
				</configuration>
			</plugin>
			<plugin>
				<groupId>org.cyclonedx</groupId>
				<artifactId>cyclonedx-maven-plugin</artifactId>
				<executions>
					<execution>
						<id>default</id>
						<phase>prepare-package</phase>
						<configuration>
							<outputDirectory>${project.build.directory}</outputDirectory>
							<outputName>${name}.cdx</outputName>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-assembly-plugin</artifactId>
				<executions>
					<execution>
						<id>archives</id>
						<phase>package</phase>
						<goals>
							<goal>single</goal>
						</goals>
						<configuration>
							<descriptors>
								<descriptor>src/assembly/archive.xml</descriptor>
							</descriptors>
							<finalName>${name}</finalName>
							<appendAssemblyId>false</appendAssemblyId>
							<attach>false</attach>
							<recompressZippedFiles>false</recompressZippedFiles> <!-- nearly all of it is jars -->
							<tarLongFileMode>posix</tarLongFileMode>
							<!-- Whoever builds it -->
							<overrideUid>0</overrideUid>
							<overrideGid>0</overrideGid>
							<overrideUserName>root</overrideUserName>
							<overrideGroupName>root</overrideGroupName>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-antrun-plugin</artifactId>
				<executions>
					<execution>
						<!-- Files of the checkout that name the images: here by this version and commit, and built from the archive's jars -->
						<id>files-with-images</id>
						<phase>prepare-package</phase>
						<goals>
							<goal>run</goal>
						</goals>
						<configuration>
							<target>
								<sync todir="${project.build.directory}/files" overwrite="true">
									<fileset dir="${project.basedir}/.." includes="Dockerfile,docker/*,compose.yaml,compose.base.yaml,compose.webhooks.yaml,k8s/**,docs/**,examples/**,integrations/README.md,integrations/*/README.md,integrations/*/*.png,integrations/recipes/*,CHANGELOG.md,UPGRADING.md,SECURITY.md,chaos/README.md,email-stub/README.md"
										excludes="**/node_modules/**,**/target/**"/>
								</sync>
								<exec executable="${java.home}/bin/java" failonerror="true">
									<arg file="${project.basedir}/src/build/Packages.java"/>
									<arg file="${project.basedir}/.."/>
									<arg file="${project.build.directory}/files/integrations"/>
								</exec>
								<!-- The archive has no sources, so links to them become plain text; its command is bin/kabar, except for prove and bench, which need a checkout -->
								<fileset id="manual" dir="${project.build.directory}/files" includes="**/*.md"/>
								<replaceregexp match="\[([^\]]+)\]\((\.\./)*([a-z-]+/src|src|tools|tests|release|[a-z]+-service|outbox-relay|libraries|CONTRIBUTING.md|README.md#status)([/#][^)]*)?\)"
									replace="\1" flags="g" encoding="UTF-8">
									<fileset refid="manual"/>
								</replaceregexp>
								<replaceregexp match="\./kabar (?!prove|bench)" replace="bin/kabar " flags="g" encoding="UTF-8">
									<fileset refid="manual"/>
								</replaceregexp>
								<replaceregexp match="(kabar/[a-z-]+):[0-9][\w.-]*" replace="\1:${project.version}" flags="g">
									<fileset dir="${project.build.directory}/files" includes="**/*.yaml"/>
								</replaceregexp>
								<replaceregexp file="${project.build.directory}/files/compose.yaml" match="\n# COMMIT=.*|COMMIT, |, args: \[COMMIT\]" replace="" flags="g"/>
								<replaceregexp file="${project.build.directory}/files/Dockerfile" match="ARG VERSION=.*\nARG COMMIT=.*\nARG JARS_FROM=.*"
									replace="ARG VERSION=${project.version}&#10;ARG COMMIT=${buildNumber}&#10;ARG JARS_FROM=release"/>
							</target>
						</configuration>
					</execution>
					<execution>
						<!-- Puts the packages beside the archives. .ci/release publishes the files that have a checksum -->
						<id>checksums</id>
						<phase>package</phase>
						<goals>
							<goal>run</goal>
						</goals>
						<configuration>
							<target>
								<copy todir="${project.build.directory}" flatten="true" overwrite="true">
									<filelist dir="${project.build.directory}/files/integrations"
										files="django/kabar_mail-${project.version}-py3-none-any.whl,php/kabar-mailer-${project.version}.zip,woocommerce/kabar-emails.zip"/>
									<filelist dir="${project.basedir}/../integrations/spring/target" files="${starter}.jar,${starter}-sources.jar,${starter}-javadoc.jar"/>
								</copy>
								<delete dir="${project.build.directory}/checksums"/>
								<checksum algorithm="SHA-256" pattern="{0}  {1}" todir="${project.build.directory}/checksums" forceoverwrite="true">
									<fileset dir="${project.build.directory}" includes="kabar*-${project.version}.*,kabar*-${project.version}-*,kabar-emails.zip" excludes="*.sha256"/>
								</checksum>
								<concat destfile="${project.build.directory}/${name}.sha256" fixlastline="true">
									<sort>
										<fileset dir="${project.build.directory}/checksums"/>
									</sort>
								</concat>
							</target>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>
</project>
