#!/usr/bin/env bash
# spring-cloud-stream-binder-rabbit 5.1.0 depends on spring-boot-starter-webflux in compile scope.
# A worker whose only dependency is this binder therefore becomes a web application, and listens
# on server.port. Two such workers on one machine compete for port 8080.
#
# Seen: "Netty started on port" with the binder for RabbitMQ, and not with the binder for Kafka.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > Worker.java <<'JAVA'
package finding;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

@EnableAutoConfiguration
public class Worker {

	public static void main(String[] args) {
		SpringApplication.run(Worker.class, args).close();
	}

}
JAVA

for binder in rabbit kafka; do
	cat > pom.xml <<POM
<project>
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>org.springframework.boot</groupId>
		<artifactId>spring-boot-dependencies</artifactId>
		<version>4.2.0</version>
	</parent>
	<artifactId>finding</artifactId>
	<dependencies>
		<dependency>
			<groupId>org.springframework.cloud</groupId>
			<artifactId>spring-cloud-stream-binder-$binder</artifactId>
			<version>5.1.0</version>
		</dependency>
	</dependencies>
</project>
POM
	mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=$binder
	javac -proc:none -cp "$binder/*" -d classes Worker.java
	java -cp "classes:$binder/*" finding.Worker --server.address=127.0.0.1 --server.port=0 > $binder.log
done

grep -o 'Netty started on port' rabbit.log
grep -o 'Started Worker' kafka.log
! grep 'started on port' kafka.log
