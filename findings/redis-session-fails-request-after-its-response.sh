#!/usr/bin/env bash
# spring-session-data-redis 4.2.0 on Tomcat 11 (Spring Boot 4.2.0): the filter saves a session
# once more after the response has been sent. If the browser's next request has logged out
# by then, that save throws, although the first request changed nothing, and Tomcat closes the
# connection that it had promised to keep alive. No two requests overlap for the browser.
# A filter that pauses after the response stands for a busy server. Needs redis-server.
#
# Seen: status 200, then "Session was invalidated", and the end of the connection.
set -euo pipefail

work=$(mktemp -d)
trap 'kill $(jobs -p) 2> /dev/null; rm -rf "$work"' EXIT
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
			<artifactId>spring-boot-starter-session-data-redis</artifactId>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Late.java <<'JAVA'
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.util.concurrent.CompletableFuture;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
@EnableAutoConfiguration
public class Late {

	static final CompletableFuture<Void> loggedOut = new CompletableFuture<>();

	@Bean
	static Filter pause() {
		return (request, response, chain) -> {
			chain.doFilter(request, response);
			if (((HttpServletRequest) request).getRequestURI().equals("/read")) {
				loggedOut.join();
			}
		};
	}

	@GetMapping("/{page}")
	String page(HttpSession session, @PathVariable("page") String page) {
		if (page.equals("logout")) {
			session.invalidate();
		}
		return page + "\n";
	}

	public static void main(String[] args) throws Exception {
		try (ConfigurableApplicationContext server = SpringApplication.run(Late.class, "--server.port=0", "--spring.data.redis.port=" + args[0])) {
			int port = server.getEnvironment().getProperty("local.server.port", Integer.class);
			String cookie = URI.create("http://localhost:" + port + "/login").toURL().openConnection().getHeaderField("Set-Cookie").split(";")[0];
			Socket socket = new Socket("localhost", port);
			socket.setSoTimeout(10_000);
			socket.getOutputStream().write(("GET /read HTTP/1.1\r\nHost: shop\r\nCookie: " + cookie + "\r\n\r\n").getBytes());
			BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream()));
			System.out.println("seen: " + in.readLine().strip());
			while (!in.readLine().equals("read")) {
				// The rest of the response
			}
			URLConnection logout = URI.create("http://localhost:" + port + "/logout").toURL().openConnection();
			logout.setRequestProperty("Cookie", cookie);
			logout.getInputStream().readAllBytes();
			loggedOut.complete(null);
			System.out.println("seen: connection " + ((in.read() < 0) ? "closed" : "open"));
		}
	}

}
JAVA
redis-server --bind 127.0.0.1 --port 26391 --save '' > redis.log &
javac -cp 'lib/*' Late.java
java -cp 'lib/*:.' Late 26391 > log
{ grep '^seen: ' log; grep -m1 -o 'IllegalStateException: Session was invalidated' log; } | tee output

diff output - <<'EXPECTED'
seen: HTTP/1.1 200
seen: connection closed
IllegalStateException: Session was invalidated
EXPECTED
