<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.viewstamped.benchmark</groupId>
		<artifactId>vr-benchmark</artifactId>
		<version>0.2.0-SNAPSHOT</version>
	</parent>

	<artifactId>vr-benchmark-edge</artifactId>
	<name>Viewstamped Replication for Spring Boot: benchmark, TCP edge for peers without a remote client</name>

	<dependencies>
		<dependency>
			<groupId>dev.viewstamped.benchmark</groupId>
			<artifactId>vr-benchmark-load</artifactId>
		</dependency>
		<dependency>
			<groupId>io.netty</groupId>
			<artifactId>netty-handler</artifactId>
			<version>4.2.22.Final</version>
		</dependency>
	</dependencies>

</project>
