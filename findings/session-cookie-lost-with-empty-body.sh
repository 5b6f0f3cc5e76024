#!/usr/bin/env bash
# spring-session-core 4.2.0 on Tomcat 11 (Spring Boot 4.2.0): a controller that creates a
# session and returns an empty string sends no session cookie, so the session is lost. The
# response, whose Content-Length is 0, is committed before Spring Session's filter notices.
#
# Seen: a cookie for the body "x", none for the empty body.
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
			<artifactId>spring-boot-session</artifactId>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Empty.java <<'JAVA'
import java.net.URI;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.servlet.http.HttpSession;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.config.annotation.web.http.EnableSpringHttpSession;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
@EnableSpringHttpSession
@EnableAutoConfiguration
public class Empty {

	@Bean
	static MapSessionRepository sessions() {
		return new MapSessionRepository(new ConcurrentHashMap<>());
	}

	@GetMapping("/")
	String page(HttpSession session, @RequestParam("body") String body) {
		session.setAttribute("seen", true);
		return body;
	}

	public static void main(String[] args) throws Exception {
		try (ConfigurableApplicationContext server = SpringApplication.run(Empty.class, "--server.port=0")) {
			String url = "http://localhost:" + server.getEnvironment().getProperty("local.server.port") + "/?body=";
			for (String body : new String[] { "x", "" }) {
				String cookie = URI.create(url + body).toURL().openConnection().getHeaderField("Set-Cookie");
				System.out.println("body '" + body + "': " + ((cookie != null) ? "cookie" : "no cookie"));
			}
		}
	}

}
JAVA
javac -cp 'lib/*' Empty.java
java -cp 'lib/*:.' Empty > log
grep '^body ' log | tee output

diff output - <<'EXPECTED'
body 'x': cookie
body '': no cookie
EXPECTED
