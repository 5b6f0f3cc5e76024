<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.viewstamped.benchmark</groupId>
		<artifactId>vr-benchmark</artifactId>
		<version>0.2.0-SNAPSHOT</version>
	</parent>

	<artifactId>vr-benchmark-jgroups-raft</artifactId>
	<name>Viewstamped Replication for Spring Boot: benchmark, jgroups-raft</name>

	<dependencies>
		<dependency>
			<groupId>dev.viewstamped.benchmark</groupId>
			<artifactId>vr-benchmark-load</artifactId>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped.benchmark</groupId>
			<artifactId>vr-benchmark-edge</artifactId>
		</dependency>
		<dependency>
			<groupId>org.jgroups</groupId>
			<artifactId>jgroups-raft</artifactId>
			<version>1.1.6.Final</version>
		</dependency>
		<dependency>
			<!-- The version that Spring Boot manages for this library's rows. -->
			<groupId>tools.jackson.core</groupId>
			<artifactId>jackson-databind</artifactId>
			<version>3.1.9</version>
		</dependency>
	</dependencies>

</project>
