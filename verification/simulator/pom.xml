<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.viewstamped</groupId>
		<artifactId>vr-verification</artifactId>
		<version>0.2.0-SNAPSHOT</version>
	</parent>

	<artifactId>vr-simulator</artifactId>
	<name>Viewstamped Replication for Spring Boot: simulator</name>
	<description>Runs whole groups deterministically in one thread, with faults of processes, links, disks and clocks. Mutations of the production code show that its checks can fail.</description>

	<properties>
		<!-- The exhaustive searches that take more than a few seconds run only with -Psimulate. -->
		<simulator.excludedGroups>long-search,${excludedGroups}</simulator.excludedGroups>
	</properties>

	<dependencies>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-groups</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring-boot-session</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring-boot-kubernetes</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-core</artifactId>
			<version>${project.version}</version>
			<type>test-jar</type>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-runtime</artifactId>
			<version>${project.version}</version>
			<type>test-jar</type>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>dev.viewstamped</groupId>
			<artifactId>vr-spring</artifactId>
			<version>${project.version}</version>
			<type>test-jar</type>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework</groupId>
			<artifactId>spring-webmvc</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-test</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.junit.platform</groupId>
			<artifactId>junit-platform-launcher</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<configuration>
					<!-- These run in the next execution -->
					<excludes>
						<exclude>%regex[dev/viewstamped/simulator/(SimulatorTests|search/.*|naive/MutationTests|recovery/Recovery.*Tests|autopilot/.*Tests).class]</exclude>
					</excludes>
				</configuration>
				<executions>
					<execution>
						<!-- The simulator runs the same code many times, so the C2 compiler pays off, provided that it inlines less. -->
						<id>simulator</id>
						<phase>integration-test</phase>
						<goals>
							<goal>test</goal>
						</goals>
						<configuration>
							<includes combine.self="override">
								<include>**/SimulatorTests.java</include>
								<include>**/simulator/search/*Tests.java</include>
								<include>**/simulator/naive/MutationTests.java</include>
								<include>**/simulator/recovery/Recovery*Tests.java</include>
								<include>**/simulator/autopilot/*Tests.java</include>
							</includes>
							<excludes combine.self="override"/>
							<excludedGroups>${simulator.excludedGroups}</excludedGroups>
							<forkCount>2</forkCount>
							<argLine>${test.jvm.options} -XX:FreqInlineSize=100 -XX:MaxInlineLevel=9 -XX:InlineSmallCode=1500 -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000 -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000</argLine>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-jar-plugin</artifactId>
				<executions>
					<execution>
						<id>test-fixtures</id>
						<goals>
							<goal>test-jar</goal>
						</goals>
						<configuration>
							<!-- Other modules need the jar even if tests are not compiled. -->
							<skip>false</skip>
							<outputDirectory>${project.build.directory}/test-fixtures</outputDirectory>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<!-- Runs only the simulator. -Dseeds=N -DfirstSeed=S runs N seeds, and -Dseed=S runs one seed and prints its events. -->
			<id>simulate</id>
			<properties>
				<skipTests>false</skipTests>
				<simulator.excludedGroups/>
				<excludedGroups/>
				<seeds>20000</seeds>
				<firstSeed>1</firstSeed>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-surefire-plugin</artifactId>
						<executions>
							<execution>
								<id>default-test</id>
								<phase>none</phase>
							</execution>
						</executions>
						<configuration>
							<systemPropertyVariables>
								<thorough>true</thorough>
								<seeds>${seeds}</seeds>
								<firstSeed>${firstSeed}</firstSeed>
							</systemPropertyVariables>
						</configuration>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>

</project>
