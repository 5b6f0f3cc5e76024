#!/usr/bin/env bash
# spring-cloud-config 5.1.0: a refresh replaces and adds property sources, but never removes
# one. If the server no longer sends a source, the running client keeps its values. If the
# server sends the source without properties, the values are removed.
#
# Seen: "omitted: dev" and "empty: base". A source that is added later takes precedence, as
# it should.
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
			<artifactId>spring-cloud-starter-config</artifactId>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Refresh.java <<'JAVA'
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

import com.sun.net.httpserver.HttpServer;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;

@EnableAutoConfiguration
public class Refresh {

	static final String BASE = "{'name':'orders','source':{'greeting':'base'}}";

	static volatile String sources = BASE;

	public static void main(String[] args) throws Exception {
		HttpServer server = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
		server.createContext("/", (exchange) -> {
			byte[] body = ("{'name':'orders','profiles':['dev'],'propertySources':[" + sources + "]}")
				.replace('\'', '"').getBytes();
			exchange.getResponseHeaders().add("Content-Type", "application/json");
			exchange.sendResponseHeaders(200, body.length);
			exchange.getResponseBody().write(body);
			exchange.close();
		});
		server.start();
		Files.writeString(Path.of("application.properties"),
				"spring.config.import=configserver:http://localhost:" + server.getAddress().getPort());
		try (ConfigurableApplicationContext client = new SpringApplicationBuilder(Refresh.class)
			.web(WebApplicationType.NONE)
			.run("--spring.application.name=orders", "--spring.profiles.active=dev")) {
			refresh(client, "added", "{'name':'orders-dev','source':{'greeting':'dev'}}," + BASE);
			refresh(client, "omitted", BASE);
			refresh(client, "empty", "{'name':'orders-dev','source':{}}," + BASE);
			refresh(client, "all empty", "{'name':'orders-dev','source':{}},{'name':'orders','source':{}}");
		}
		finally {
			server.stop(0);
		}
	}

	static void refresh(ConfigurableApplicationContext client, String step, String next) {
		sources = next;
		client.getBean(ContextRefresher.class).refresh();
		System.out.println("source " + step + ": " + client.getEnvironment().getProperty("greeting"));
	}

}
JAVA
javac -cp 'lib/*' Refresh.java
java -cp 'lib/*:.' Refresh > log
grep '^source ' log | tee output

diff output - <<'EXPECTED'
source added: dev
source omitted: dev
source empty: base
source all empty: null
EXPECTED
