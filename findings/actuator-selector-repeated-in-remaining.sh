#!/usr/bin/env bash
# Spring Boot 4.2.0 Actuator on Spring MVC: if an operation has a plain @Selector followed by
# one that matches ALL_REMAINING, the second receives the segment of the first as well as the
# remaining segments.
#
# Seen: for /actuator/files/a/b/c, the first selector is "a" and the second is [a, b, c].
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<'POM'
<project>
	<modelVersion>4.0.0</modelVersion>
	<groupId>finding</groupId>
	<artifactId>finding</artifactId>
	<version>1</version>
	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-dependencies</artifactId>
				<version>4.2.0</version>
				<type>pom</type>
				<scope>import</scope>
			</dependency>
		</dependencies>
	</dependencyManagement>
	<dependencies>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-webmvc</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-actuator</artifactId>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Selectors.java <<'JAVA'
import java.io.InputStream;
import java.net.URI;
import java.util.List;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

@Endpoint(id = "files")
@EnableAutoConfiguration
public class Selectors {

	@ReadOperation
	public String read(@Selector String first, @Selector(match = Selector.Match.ALL_REMAINING) String... remaining) {
		return "first " + first + ", remaining " + List.of(remaining);
	}

	public static void main(String[] args) throws Exception {
		try (ConfigurableApplicationContext server = SpringApplication.run(Selectors.class, "--server.port=0",
				"--management.endpoints.web.exposure.include=files")) {
			String url = "http://localhost:" + server.getEnvironment().getProperty("local.server.port");
			try (InputStream body = URI.create(url + "/actuator/files/a/b/c").toURL().openStream()) {
				System.out.println("selectors: " + new String(body.readAllBytes()));
			}
		}
	}

}
JAVA
javac -parameters -cp 'lib/*' Selectors.java
java -cp 'lib/*:.' Selectors > log
grep '^selectors: ' log | tee output

diff output - <<'EXPECTED'
selectors: first a, remaining [a, b, c]
EXPECTED
