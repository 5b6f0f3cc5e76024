<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.viewstamped.benchmark</groupId>
		<artifactId>vr-benchmark</artifactId>
		<version>0.2.0-SNAPSHOT</version>
	</parent>

	<artifactId>vr-benchmark-micro</artifactId>
	<name>Viewstamped Replication for Spring Boot: benchmark, costs in one JVM</name>

	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-dependencies</artifactId>
				<version>${spring-boot.version}</version>
				<type>pom</type>
				<scope>import</scope>
			</dependency>
		</dependencies>
	</dependencyManagement>

	<properties>
		<bench.calls.skip>true</bench.calls.skip>
		<bench.contention.skip>true</bench.contention.skip>
		<bench.scaling.skip>true</bench.scaling.skip>
		<bench.callers>16</bench.callers>
		<bench.keys>100000</bench.keys>
	</properties>

	<dependencies>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring-boot-test</artifactId>
			<version>${vr.version}</version>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring-boot-cache</artifactId>
			<version>${vr.version}</version>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped.benchmark</groupId>
			<artifactId>vr-benchmark-application</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-websocket</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-cache</artifactId>
		</dependency>
		<dependency>
			<groupId>com.github.ben-manes.caffeine</groupId>
			<artifactId>caffeine</artifactId>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.codehaus.mojo</groupId>
				<artifactId>exec-maven-plugin</artifactId>
				<version>3.8.1</version>
				<executions>
					<execution>
						<id>calls</id>
						<phase>verify</phase>
						<goals>
							<goal>exec</goal>
						</goals>
						<configuration>
							<skip>${bench.calls.skip}</skip>
							<executable>${java.home}/bin/java</executable>
							<commandlineArgs>-Xms3g -Xmx3g -XX:+AlwaysPreTouch -Dbench.keys=${bench.keys} -Dbench.callers=${bench.callers} -classpath %classpath dev.viewstamped.benchmark.calls.CallCosts</commandlineArgs>
						</configuration>
					</execution>
					<execution>
						<id>contention</id>
						<phase>verify</phase>
						<goals>
							<goal>exec</goal>
						</goals>
						<configuration>
							<skip>${bench.contention.skip}</skip>
							<executable>${java.home}/bin/java</executable>
							<commandlineArgs>-Xms1g -Xmx1g -classpath %classpath dev.viewstamped.benchmark.contention.ContentionCosts</commandlineArgs>
						</configuration>
					</execution>
					<execution>
						<id>scaling</id>
						<phase>verify</phase>
						<goals>
							<goal>exec</goal>
						</goals>
						<configuration>
							<skip>${bench.scaling.skip}</skip>
							<executable>${java.home}/bin/java</executable>
							<commandlineArgs>-Xms3g -Xmx3g -classpath %classpath dev.viewstamped.benchmark.scaling.ScalingCosts</commandlineArgs>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

</project>
