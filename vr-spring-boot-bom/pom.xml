<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.viewstamped</groupId>
		<artifactId>vr-spring-boot-parent</artifactId>
		<version>0.2.0-SNAPSHOT</version>
	</parent>

	<artifactId>vr-spring-boot-bom</artifactId>
	<packaging>pom</packaging>
	<name>Viewstamped Replication for Spring Boot: bill of materials</name>
	<description>Manages the versions of the library's modules, and of nothing else.</description>

	<properties>
		<cyclonedx.skip>true</cyclonedx.skip>
	</properties>

	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-core</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-runtime</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-spring</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-spring-boot-autoconfigure</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-groups</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-spring-boot-cache</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-spring-boot-gateway</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-spring-boot-kubernetes</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-spring-boot-lock-adapters</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-spring-boot-messaging</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-spring-boot-session</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-spring-boot-starter</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-spring-boot-starter-core</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-spring-boot-test</artifactId>
				<version>${project.version}</version>
			</dependency>
		</dependencies>
	</dependencyManagement>

	<build>
		<plugins>
			<plugin>
				<!-- Also outside of a release. With its parent, the POM would manage the versions of Spring Boot. -->
				<groupId>org.codehaus.mojo</groupId>
				<artifactId>flatten-maven-plugin</artifactId>
				<configuration>
					<flattenMode>ossrh</flattenMode>
					<pomElements>
						<dependencyManagement>interpolate</dependencyManagement>
					</pomElements>
					<updatePomFile>true</updatePomFile>
					<outputDirectory>${project.build.directory}</outputDirectory>
				</configuration>
				<executions>
					<execution>
						<phase>process-resources</phase>
						<goals>
							<goal>flatten</goal>
						</goals>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

</project>
