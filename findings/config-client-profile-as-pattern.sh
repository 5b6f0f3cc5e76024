#!/usr/bin/env bash
# spring-cloud-config 5.1.0: the Config Server's values for a profile override the
# application-PROFILE.properties that is packaged with the client. This fails if the profile
# contains a '+', which Spring Boot allows. The client treats the profile as a regular
# expression when it searches the names of the server's sources, so it finds no match. The
# packaged value then wins silently.
#
# Seen: "eu: server" and "a+b: packed", with the same files for both profiles.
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

mkdir server packed
for profile in eu a+b; do
	echo "greeting=server" > "server/orders-$profile.properties"
	echo "greeting=packed" > "packed/application-$profile.properties"
done

cat > Profiles.java <<'JAVA'
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.config.server.EnableConfigServer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

public class Profiles {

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
			java.nio.file.Files.writeString(java.nio.file.Path.of("packed/application.properties"),
					"spring.config.import=configserver:http://localhost:" + port);
			for (String profile : new String[] { "eu", "a+b" }) {
				try (ConfigurableApplicationContext client = new SpringApplicationBuilder(Client.class)
					.web(WebApplicationType.NONE)
					.run("--spring.config.location=file:packed/", "--spring.application.name=orders",
							"--spring.profiles.active=" + profile, "--spring.cloud.config.enabled=true")) {
					System.out.println("profile " + profile + ": " + client.getEnvironment().getProperty("greeting"));
				}
			}
		}
	}

}
JAVA
javac -cp 'lib/*' Profiles.java
java -cp 'lib/*:.' Profiles > log
grep '^profile ' log | tee output

diff output - <<'EXPECTED'
profile eu: server
profile a+b: packed
EXPECTED
