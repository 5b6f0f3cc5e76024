#!/usr/bin/env bash
# spring-webmvc 7.1.0 (Spring Boot 4.2.0): an @ExceptionHandler also matches the cause of an
# exception, but ResponseEntityExceptionHandler does not write the problem detail of a cause.
# It is selected for the cause, receives the outer exception, and rethrows it. A wrapped
# ResponseStatusException keeps only its status, and a wrapped ErrorResponseException, its
# superclass, becomes a 500.
#
# Seen: 409 with the detail for both exceptions when thrown directly. When wrapped, 409 and
# 500, both without the detail.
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
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Causes.java <<'JAVA'
import java.net.HttpURLConnection;
import java.net.URI;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
@EnableAutoConfiguration
public class Causes {

	@GetMapping("/{type}/{form}")
	void fail(@PathVariable String type, @PathVariable String form) {
		HttpStatus status = HttpStatus.CONFLICT;
		RuntimeException ex = type.equals("ResponseStatusException") ? new ResponseStatusException(status, "Sold out")
				: new ErrorResponseException(status, ProblemDetail.forStatusAndDetail(status, "Sold out"), null);
		throw form.equals("wrapped") ? new RuntimeException("Outer", ex) : ex;
	}

	public static void main(String[] args) throws Exception {
		try (ConfigurableApplicationContext server = SpringApplication.run(Causes.class, "--server.port=0",
				"--spring.mvc.problemdetails.enabled=true")) {
			String url = "http://localhost:" + server.getEnvironment().getProperty("local.server.port");
			for (String form : new String[] { "direct", "wrapped" }) {
				for (String type : new String[] { "ResponseStatusException", "ErrorResponseException" }) {
					String path = "/" + type + "/" + form;
					HttpURLConnection call = (HttpURLConnection) URI.create(url + path).toURL().openConnection();
					call.setRequestProperty("Accept", "application/json");
					int status = call.getResponseCode();
					boolean detail = new String(call.getErrorStream().readAllBytes()).contains("Sold out");
					System.out.println("GET " + path + ": " + status + (detail ? ", detail" : ", no detail"));
				}
			}
		}
	}

}
JAVA
javac -parameters -cp 'lib/*' Causes.java
java -cp 'lib/*:.' Causes > log
grep '^GET ' log | tee output

diff output - <<'EXPECTED'
GET /ResponseStatusException/direct: 409, detail
GET /ErrorResponseException/direct: 409, detail
GET /ResponseStatusException/wrapped: 409, no detail
GET /ErrorResponseException/wrapped: 500, no detail
EXPECTED
