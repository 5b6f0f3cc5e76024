<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.viewstamped</groupId>
		<artifactId>vr-spring-boot-parent</artifactId>
		<version>0.2.0-SNAPSHOT</version>
	</parent>

	<artifactId>vr-verification</artifactId>
	<packaging>pom</packaging>
	<name>Viewstamped Replication for Spring Boot: verification</name>
	<description>The tests that span modules, and the benchmark. Nothing here is published.</description>

	<modules>
		<module>simulator</module>
		<module>system</module>
		<module>brokers</module>
		<module>shop</module>
		<module>webflux</module>
		<module>gateway</module>
	</modules>

	<properties>
		<maven.install.skip>true</maven.install.skip>
		<maven.deploy.skip>true</maven.deploy.skip>
		<maven.javadoc.skip>true</maven.javadoc.skip>
		<maven.source.skip>true</maven.source.skip>
		<cyclonedx.skip>true</cyclonedx.skip>
		<japicmp.skip>true</japicmp.skip>
	</properties>

	<!-- The Kotlin compiler is slow, so a plain "mvn verify" leaves out the module that needs it. -->
	<profiles>
		<profile>
			<id>thorough</id>
			<activation>
				<property>
					<name>thorough</name>
				</property>
			</activation>
			<modules>
				<module>values</module>
			</modules>
		</profile>
		<profile>
			<id>selected-tests</id>
			<activation>
				<property>
					<name>test</name>
				</property>
			</activation>
			<modules>
				<module>values</module>
			</modules>
		</profile>
	</profiles>

</project>
