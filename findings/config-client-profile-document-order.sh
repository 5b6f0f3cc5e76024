#!/usr/bin/env bash
# spring-cloud-config 5.1.0 with Spring Boot 4.2.0: in a multi-document YAML file, a later
# document overrides an earlier one. That holds if Spring Boot loads the file itself. If the
# same file comes from the Config Server, an earlier document with 'on-profile' overrides a
# later unconditional one. Moving a file to the server therefore changes the value.
#
# Seen: "local file: later" and "config server: profile".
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
			<dependency>
				<groupId>org.springframework.cloud</groupId>
				<artifactId>spring-cloud-dependencies</artifactId>
				<version>2026.0.0</version>
				<type>pom</type>
				<scope>import</scope>
			</dependency>
		</dependencies>
	</dependencyManagement>
	<dependencies>
		<dependency>
			<groupId>org.springframework.cloud</groupId>
			<artifactId>spring-cloud-config-server</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.cloud</groupId>
			<artifactId>spring-cloud-starter-config</artifactId>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

mkdir server client
cat > server/orders.yml <<'YAML'
spring.config.activate.on-profile: prod
greeting: profile
---
greeting: later
YAML

cat > Documents.java <<'JAVA'
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.config.server.EnableConfigServer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

public class Documents {

	@Configuration(proxyBeanMethods = false)
	@EnableConfigServer
	@EnableAutoConfiguration
	static class Server {

	}

	@Configuration(proxyBeanMethods = false)
	static class Client {

	}

	public static void main(String[] args) throws Exception {
		try (ConfigurableApplicationContext server = new SpringApplicationBuilder(Server.class).profiles("native")
			.run("--server.port=0", "--spring.cloud.config.server.native.search-locations=file:server/")) {
			String port = server.getEnvironment().getProperty("local.server.port");
			java.nio.file.Files.writeString(java.nio.file.Path.of("client/application.properties"),
					"spring.config.import=configserver:http://localhost:" + port);
			print("local file", "file:server/orders.yml", false);
			print("config server", "file:client/", true);
		}
	}

	static void print(String source, String location, boolean fromServer) {
		try (ConfigurableApplicationContext client = new SpringApplicationBuilder(Client.class)
			.web(WebApplicationType.NONE)
			.run("--spring.config.location=" + location, "--spring.application.name=orders",
					"--spring.profiles.active=prod", "--spring.cloud.config.enabled=" + fromServer)) {
			System.out.println("from " + source + ": " + client.getEnvironment().getProperty("greeting"));
		}
	}

}
JAVA
javac -cp 'lib/*' Documents.java
java -cp 'lib/*:.' Documents > log
grep '^from ' log | tee output

diff output - <<'EXPECTED'
from local file: later
from config server: profile
EXPECTED
