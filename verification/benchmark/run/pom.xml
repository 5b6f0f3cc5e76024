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
		<bench.rows>api,jobs,jobs-disk,jobs-network-disk,memory,features,values,durable,idle,order-cost,overload,rollout,light,full-state</bench.rows>
		<bench.clients>1,64,256</bench.clients>
		<bench.turns>5</bench.turns>
		<bench.rounds>3</bench.rounds>
		<bench.seconds>2</bench.seconds>
		<bench.warmup>1</bench.warmup>
		<bench.burnin>40</bench.burnin>
		<bench.max-burnin>160</bench.max-burnin>
		<bench.port>21000</bench.port>
		<bench.jobs>.*</bench.jobs>
		<bench.flags/>
		<bench.redraw/>
		<bench.publish>false</bench.publish>
		<bench.skip>false</bench.skip>
	</properties>

	<dependencies>
		<dependency>
			<groupId>dev.viewstamped.benchmark</groupId>
			<artifactId>vr-benchmark-load</artifactId>
		</dependency>
		<dependency>
			<groupId>site.ycsb</groupId>
			<artifactId>core</artifactId>
			<version>0.17.0</version>
			<exclusions>
				<exclusion>
					<!-- Its generators need no other library. -->
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>org.jfree</groupId>
			<artifactId>jfreechart</artifactId>
			<version>1.5.6</version>
		</dependency>
		<dependency>
			<groupId>org.apache.xmlgraphics</groupId>
			<artifactId>batik-svggen</artifactId>
			<version>1.20</version>
			<exclusions>
				<exclusion>
					<!-- Part of the JDK. -->
					<groupId>xml-apis</groupId>
					<artifactId>xml-apis</artifactId>
				</exclusion>
			</exclusions>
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
						<id>run</id>
						<phase>verify</phase>
						<goals>
							<goal>exec</goal>
						</goals>
						<configuration>
							<skip>${bench.skip}</skip>
							<executable>${java.home}/bin/java</executable>
							<workingDirectory>${project.basedir}/../../..</workingDirectory>
							<arguments>
								<argument>-Djava.awt.headless=true</argument>
								<argument>-Dbench.rows=${bench.rows}</argument>
								<argument>-Dbench.clients=${bench.clients}</argument>
								<argument>-Dbench.rounds=${bench.rounds}</argument>
								<argument>-Dbench.seconds=${bench.seconds}</argument>
								<argument>-Dbench.warmup=${bench.warmup}</argument>
								<argument>-Dbench.burnin=${bench.burnin}</argument>
								<argument>-Dbench.port=${bench.port}</argument>
								<argument>-Dbench.jobs=${bench.jobs}</argument>
								<argument>-Dbench.flags=${bench.flags}</argument>
								<argument>-Dbench.turns=${bench.turns}</argument>
								<argument>-Dbench.max-burnin=${bench.max-burnin}</argument>
								<argument>-Dbench.redraw=${bench.redraw}</argument>
								<argument>-Dbench.publish=${bench.publish}</argument>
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
