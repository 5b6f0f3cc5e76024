<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.viewstamped</groupId>
		<artifactId>vr-stacks</artifactId>
		<version>0.2.0-SNAPSHOT</version>
	</parent>

	<artifactId>vr-stacks-war</artifactId>
	<packaging>war</packaging>
	<name>Viewstamped Replication for Spring Boot: web stacks, WAR file</name>

	<dependencies>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-stacks-application</artifactId>
			<version>${project.version}</version>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring-boot-starter</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-tomcat</artifactId>
			<scope>provided</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-war-plugin</artifactId>
				<version>3.5.1</version>
			</plugin>
		</plugins>
	</build>

</project>
