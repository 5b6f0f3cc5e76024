<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.viewstamped</groupId>
		<artifactId>vr-spring-boot-parent</artifactId>
		<version>0.2.0-SNAPSHOT</version>
	</parent>

	<artifactId>sample-config-service</artifactId>
	<name>Viewstamped Replication for Spring Boot: sample configuration service</name>
	<description>A replicated configuration service</description>

	<properties>
		<spring-boot.run.skip>false</spring-boot.run.skip>
		<maven.deploy.skip>true</maven.deploy.skip>
	</properties>

	<dependencies>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring-boot-starter</artifactId>
		</dependency>
		<!-- The successor of the deprecated spring-boot-starter-web; both include the same modules. -->
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-webmvc</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-test</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.seleniumhq.selenium</groupId>
			<artifactId>selenium-chrome-driver</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<!-- The tests need only the script in this jar. -->
			<groupId>com.deque.html.axe-core</groupId>
			<artifactId>selenium</artifactId>
			<version>4.11.1</version>
			<scope>test</scope>
			<exclusions>
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
	</dependencies>

	<build>
		<finalName>sample-config-service</finalName>
		<plugins>
			<plugin>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-maven-plugin</artifactId>
				<executions>
					<execution>
						<goals>
							<goal>build-info</goal>
							<goal>repackage</goal>
						</goals>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<configuration>
					<!-- Most of the time is spent on the first start of a process -->
					<forkCount>1</forkCount>
				</configuration>
				<executions>
					<execution>
						<id>verify-jar</id>
						<phase>integration-test</phase>
						<goals>
							<goal>test</goal>
						</goals>
						<configuration>
							<includes combine.self="override">
								<include>**/ExecutableJarVerification.java</include>
							</includes>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<!-- Checks the artifacts that the other modules wrote to the release directory. -->
			<id>release</id>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-surefire-plugin</artifactId>
						<executions>
							<execution>
								<id>check-release</id>
								<phase>deploy</phase>
								<goals>
									<goal>test</goal>
								</goals>
								<configuration>
									<!-- Runs even when the unit tests are skipped. -->
									<skipTests>false</skipTests>
									<includes combine.self="override">
										<include>**/release/ReleaseVerification.java</include>
									</includes>
									<systemPropertyVariables>
										<release.directory>${release.directory}</release.directory>
										<release.version>${project.version}</release.version>
										<gpg.keyname>${gpg.keyname}</gpg.keyname>
									</systemPropertyVariables>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<!-- Replaces processes built from one commit with processes built from another commit or from the current sources. -->
			<id>upgrade</id>
			<properties>
				<from>caca2246</from>
				<to/>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-surefire-plugin</artifactId>
						<executions>
							<execution>
								<id>verify-jar</id>
								<configuration>
									<skipTests>false</skipTests>
									<includes combine.self="override">
										<include>**/upgrade/UpgradeVerification.java</include>
									</includes>
									<systemPropertyVariables>
										<upgrade.from>${from}</upgrade.from>
										<upgrade.to>${to}</upgrade.to>
										<upgrade.maven>${maven.home}/bin/mvn</upgrade.maven>
									</systemPropertyVariables>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<!-- Builds the container image target/sample-config-service-image.tar without a container engine. The image includes the dependencies that the sample needs in a cluster. -->
			<id>image</id>
			<properties>
				<image.base>eclipse-temurin:17-jre</image.base>
				<image.name>sample-config-service:${project.version}</image.name>
				<image.tar>${project.build.directory}/sample-config-service-image.tar</image.tar>
			</properties>
			<dependencies>
				<dependency>
					<groupId>io.fabric8</groupId>
					<artifactId>kubernetes-client</artifactId>
					<scope>runtime</scope>
				</dependency>
				<dependency>
					<groupId>io.fabric8</groupId>
					<artifactId>kubernetes-httpclient-jdk</artifactId>
					<scope>runtime</scope>
				</dependency>
				<dependency>
					<groupId>io.micrometer</groupId>
					<artifactId>micrometer-registry-prometheus</artifactId>
					<scope>runtime</scope>
				</dependency>
			</dependencies>
			<build>
				<plugins>
					<plugin>
						<groupId>com.google.cloud.tools</groupId>
						<artifactId>jib-maven-plugin</artifactId>
						<version>3.5.2</version>
						<executions>
							<execution>
								<!-- Runs before the phase that checks the image. -->
								<phase>prepare-package</phase>
								<goals>
									<goal>buildTar</goal>
								</goals>
							</execution>
						</executions>
						<configuration>
							<from>
								<image>${image.base}</image>
							</from>
							<to>
								<image>${image.name}</image>
							</to>
							<container>
								<mainClass>dev.viewstamped.sample.config.ConfigServiceApplication</mainClass>
								<user>10001:10001</user>
								<ports>
									<port>8080</port>
									<port>8081</port>
								</ports>
								<creationTime>${project.build.outputTimestamp}</creationTime>
							</container>
							<outputPaths>
								<tar>${image.tar}</tar>
							</outputPaths>
						</configuration>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-surefire-plugin</artifactId>
						<executions>
							<execution>
								<id>check-image</id>
								<phase>package</phase>
								<goals>
									<goal>test</goal>
								</goals>
								<configuration>
									<!-- Runs even when the unit tests are skipped. -->
									<skipTests>false</skipTests>
									<includes combine.self="override">
										<include>**/image/ImageVerification.java</include>
									</includes>
									<systemPropertyVariables>
										<image.tar>${image.tar}</image.tar>
										<image.name>${image.name}</image.name>
									</systemPropertyVariables>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>

</project>
