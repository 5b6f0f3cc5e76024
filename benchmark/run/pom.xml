<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.viewstamped.benchmark</groupId>
		<artifactId>vr-benchmark</artifactId>
		<version>0.2.0-SNAPSHOT</version>
	</parent>

	<artifactId>vr-benchmark-run</artifactId>
	<name>Viewstamped Replication for Spring Boot: benchmark, run</name>

	<properties>
		<bench.rows>floor,echo,rest-empty,rest,in-process,client,sofajraft,jgroups-raft,aeron,ratis</bench.rows>
		<bench.clients>1,16,64,256,1024</bench.clients>
		<bench.rounds>3</bench.rounds>
		<bench.seconds>10</bench.seconds>
		<bench.warmup>12</bench.warmup>
		<bench.burnin>60</bench.burnin>
		<bench.port>21000</bench.port>
		<bench.flags/>
		<bench.skip>false</bench.skip>
	</properties>

	<dependencies>
		<dependency>
			<groupId>dev.viewstamped.benchmark</groupId>
			<artifactId>vr-benchmark-load</artifactId>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.codehaus.mojo</groupId>
				<artifactId>exec-maven-plugin</artifactId>
				<version>3.6.2</version>
				<executions>
					<execution>
						<id>run</id>
						<phase>verify</phase>
						<goals>
							<goal>exec</goal>
						</goals>
						<configuration>
							<skip>${bench.skip}</skip>
							<executable>${java.home}/bin/java</executable>
							<arguments>
								<argument>-Dbench.rows=${bench.rows}</argument>
								<argument>-Dbench.clients=${bench.clients}</argument>
								<argument>-Dbench.rounds=${bench.rounds}</argument>
								<argument>-Dbench.seconds=${bench.seconds}</argument>
								<argument>-Dbench.warmup=${bench.warmup}</argument>
								<argument>-Dbench.burnin=${bench.burnin}</argument>
								<argument>-Dbench.port=${bench.port}</argument>
								<argument>-Dbench.flags=${bench.flags}</argument>
								<argument>-Dbench.systems=${project.basedir}/..</argument>
								<argument>-Dbench.output=${project.build.directory}</argument>
								<argument>-classpath</argument>
								<classpath/>
								<argument>dev.viewstamped.benchmark.run.Benchmark</argument>
							</arguments>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

</project>
