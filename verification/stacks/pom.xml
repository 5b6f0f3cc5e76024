<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.viewstamped</groupId>
		<artifactId>vr-verification</artifactId>
		<version>0.2.0-SNAPSHOT</version>
	</parent>

	<artifactId>vr-stacks</artifactId>
	<packaging>pom</packaging>
	<name>Viewstamped Replication for Spring Boot: web stacks</name>
	<description>One application, packaged with the dependencies of each web stack.</description>

	<modules>
		<module>application</module>
		<module>tomcat</module>
		<module>jetty</module>
		<module>webflux</module>
		<module>gateway</module>
		<module>logins</module>
		<module>worker</module>
		<module>war</module>
		<module>run</module>
	</modules>

	<properties>
		<blockhound.version>1.0.19.RELEASE</blockhound.version>
	</properties>

	<build>
		<finalName>application</finalName>
		<pluginManagement>
			<plugins>
				<plugin>
					<groupId>org.springframework.boot</groupId>
					<artifactId>spring-boot-maven-plugin</artifactId>
					<configuration>
						<mainClass>com.example.stacks.LedgerApplication</mainClass>
					</configuration>
					<executions>
						<execution>
							<goals>
								<goal>repackage</goal>
							</goals>
						</execution>
					</executions>
				</plugin>
			</plugins>
		</pluginManagement>
	</build>

</project>
