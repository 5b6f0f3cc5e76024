package com.example.webflux;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.awaitility.Awaitility.await;

/**
 * Runs the scenarios on a real Redis, so that they describe what users are used to.
 */
@Tag("thorough")
@EnabledIf(value = "isInstalled", disabledReason = "Install redis-server")
class RedisSessionTests extends SessionScenarios {

	private static final String SERVER = "/usr/bin/redis-server";

	private Process redis;

	private ConfigurableApplicationContext shop;

	static boolean isInstalled() {
		return Files.isExecutable(Path.of(SERVER));
	}

	@BeforeAll
	void start() throws IOException {
		int port;
		try (ServerSocket free = new ServerSocket(0)) {
			port = free.getLocalPort();
		}
		this.redis = new ProcessBuilder(SERVER, "--port", String.valueOf(port), "--bind", "127.0.0.1", "--save", "")
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.start();
		await().atMost(Duration.ofMinutes(1))
			.ignoreExceptions()
			.untilAsserted(() -> new Socket("127.0.0.1", port).close());
		this.shop = SpringApplication.run(Shop.class, "--vr.enabled=false", "--server.port=0",
				"--server.shutdown=immediate", "--spring.data.redis.host=127.0.0.1", "--spring.data.redis.port=" + port,
				"--spring.session.data.redis.repository-type=indexed");
	}

	@AfterAll
	void stop() {
		try {
			this.shop.close();
		}
		finally {
			this.redis.destroy();
		}
	}

	@Override
	Browser browser() {
		return new Browser(List.of("http://localhost:" + this.shop.getEnvironment().getProperty("local.server.port")));
	}

}
