<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.viewstamped</groupId>
		<artifactId>vr-verification</artifactId>
		<version>0.2.0-SNAPSHOT</version>
	</parent>

	<artifactId>vr-coverage</artifactId>
	<packaging>pom</packaging>
	<name>Viewstamped Replication for Spring Boot: coverage</name>
	<description>Reports which lines of the library the tests of all modules run.</description>

	<!-- The report covers the modules in the compile scope. Those in the test scope contribute only their tests. -->
	<dependencies>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-core</artifactId>
			<version>${project.version}</version>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring</artifactId>
			<version>${project.version}</version>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-runtime</artifactId>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring-boot-cache</artifactId>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring-boot-kubernetes</artifactId>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring-boot-lock-adapters</artifactId>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring-boot-session</artifactId>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring-boot-autoconfigure</artifactId>
			<version>${project.version}</version>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring-boot-test</artifactId>
			<version>${project.version}</version>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>sample-config-service</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-simulator</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-system-tests</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-booking</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-shop</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-webflux-tests</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.jacoco</groupId>
				<artifactId>jacoco-maven-plugin</artifactId>
				<executions>
					<execution>
						<id>report</id>
						<phase>verify</phase>
						<goals>
							<goal>report-aggregate</goal>
						</goals>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

</project>
