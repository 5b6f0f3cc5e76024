<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<!-- Deliberately without the project's parent, so that the versions that Spring Boot manages do not affect the other systems. -->
	<groupId>dev.viewstamped.benchmark</groupId>
	<artifactId>vr-benchmark</artifactId>
	<version>0.2.0-SNAPSHOT</version>
	<packaging>pom</packaging>
	<name>Viewstamped Replication for Spring Boot: benchmark</name>
	<description>Measures this library and comparable systems side by side</description>

	<modules>
		<module>load</module>
		<module>edge</module>
		<module>application</module>
		<module>ours</module>
		<module>sofajraft</module>
		<module>jgroups-raft</module>
		<module>ratis</module>
		<module>etcd</module>
		<module>micro</module>
		<module>run</module>
	</modules>

	<properties>
		<maven.compiler.release>17</maven.compiler.release>
		<project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
		<!-- The build to measure, which may be an earlier one. See the compare script. -->
		<vr.version>${project.version}</vr.version>
		<spring-boot.version>4.1.0</spring-boot.version>
		<slf4j.version>2.0.17</slf4j.version>
	</properties>

	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>dev.viewstamped</groupId>
				<artifactId>vr-spring-boot-autoconfigure</artifactId>
				<version>${vr.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped.benchmark</groupId>
				<artifactId>vr-benchmark-load</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped.benchmark</groupId>
				<artifactId>vr-benchmark-edge</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>dev.viewstamped.benchmark</groupId>
				<artifactId>vr-benchmark-application</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>org.slf4j</groupId>
				<artifactId>slf4j-simple</artifactId>
				<version>${slf4j.version}</version>
			</dependency>
		</dependencies>
	</dependencyManagement>

	<build>
		<pluginManagement>
			<plugins>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-resources-plugin</artifactId>
					<version>3.3.1</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-jar-plugin</artifactId>
					<version>3.4.2</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-surefire-plugin</artifactId>
					<version>3.5.4</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-install-plugin</artifactId>
					<version>3.1.4</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-deploy-plugin</artifactId>
					<version>3.1.4</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-clean-plugin</artifactId>
					<version>3.5.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-site-plugin</artifactId>
					<version>3.21.0</version>
				</plugin>
			</plugins>
		</pluginManagement>
		<plugins>
			<plugin>
				<groupId>io.spring.javaformat</groupId>
				<artifactId>spring-javaformat-maven-plugin</artifactId>
				<version>0.0.47</version>
				<executions>
					<execution>
						<phase>validate</phase>
						<goals>
							<goal>validate</goal>
						</goals>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-compiler-plugin</artifactId>
				<version>3.14.1</version>
				<configuration>
					<parameters>true</parameters>
					<showWarnings>true</showWarnings>
					<compilerArgs>
						<!-- Class files of the other systems refer to annotations that are not on their class path. -->
						<arg>-Xlint:all,-processing,-classfile</arg>
						<arg>-Werror</arg>
					</compilerArgs>
				</configuration>
			</plugin>
			<plugin>
				<!-- Location of each system's class path file, which the benchmark uses to start its processes. -->
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-dependency-plugin</artifactId>
				<version>3.8.1</version>
				<executions>
					<execution>
						<id>class-path</id>
						<phase>package</phase>
						<goals>
							<goal>build-classpath</goal>
						</goals>
						<configuration>
							<outputFile>${project.build.directory}/class-path</outputFile>
							<includeScope>runtime</includeScope>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

</project>
