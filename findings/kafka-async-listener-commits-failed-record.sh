#!/usr/bin/env bash
# spring-kafka 4.2.0 (Spring Boot 4.2.0): if the future that a @KafkaListener returns fails, the
# adapter acknowledges the record before the container's error handler sees the failure. The
# offset is committed even though that handler stops the container, so the record is not delivered
# after a restart. A listener that throws keeps its record. Uses the embedded broker.
#
# Seen: the record is kept for the listener that throws, and committed for the failed future.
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
			<artifactId>spring-boot-starter-kafka</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.kafka</groupId>
			<artifactId>spring-kafka-test</artifactId>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Offsets.java <<'JAVA'
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.kafka.test.utils.KafkaTestUtils;

@EnableAutoConfiguration
public class Offsets {

	static final CountDownLatch stopped = new CountDownLatch(2);

	@Bean
	static CommonErrorHandler errorHandler() {
		return new CommonContainerStoppingErrorHandler();
	}

	@KafkaListener(id = "throws", topics = "orders")
	void synchronous(String order) {
		throw new IllegalStateException("The database is down");
	}

	@KafkaListener(id = "future", topics = "orders")
	CompletableFuture<Void> asynchronous(String order) {
		return CompletableFuture.runAsync(() -> synchronous(order), CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS));
	}

	@EventListener(ConsumerStoppedEvent.class)
	void onStopped() {
		stopped.countDown();
	}

	public static void main(String[] args) throws Exception {
		EmbeddedKafkaKraftBroker broker = new EmbeddedKafkaKraftBroker(1, 1, "orders");
		broker.afterPropertiesSet();
		String servers = broker.getBrokersAsString();
		SpringApplication.run(Offsets.class, "--spring.kafka.bootstrap-servers=" + servers, "--spring.kafka.consumer.auto-offset-reset=earliest")
			.getBean(KafkaTemplate.class)
			.send("orders", "tea");
		System.out.println("seen: both containers have stopped: " + stopped.await(2, TimeUnit.MINUTES));
		for (String group : new String[] { "throws", "future" }) {
			OffsetAndMetadata committed = KafkaTestUtils.getCurrentOffset(servers, group, "orders", 0);
			System.out.println("seen: " + group + ": " + ((committed != null && committed.offset() > 0) ? "record committed" : "record kept"));
		}
		Runtime.getRuntime().halt(0);
	}

}
JAVA
javac -nowarn -proc:none -cp 'lib/*' Offsets.java
timeout 300 java -Djava.io.tmpdir="$work" -cp 'lib/*:.' Offsets > log 2>&1 || tail -30 log
grep '^seen: ' log | tee output

diff output - <<'EXPECTED'
seen: both containers have stopped: true
seen: throws: record kept
seen: future: record committed
EXPECTED
