package com.example.gateway;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.boot.SpringApplication;
import org.springframework.cloud.gateway.filter.ratelimit.RateLimiter;
import org.springframework.cloud.gateway.filter.ratelimit.RedisRateLimiter;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the scenarios on a real Redis, so that they describe what users are used to. The
 * library is enabled, and backs off.
 */
@Tag("thorough")
@EnabledIf(value = "isInstalled", disabledReason = "Install redis-server")
class RedisRateLimitTests extends RateLimitScenarios {

	private static final String SERVER = "/usr/bin/redis-server";

	private Process redis;

	private ConfigurableApplicationContext gateway;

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
		this.gateway = SpringApplication.run(Gateway.class, "--server.port=0", "--server.shutdown=immediate",
				"--spring.data.redis.host=127.0.0.1", "--spring.data.redis.port=" + port);
	}

	@AfterAll
	void stop() {
		try {
			this.gateway.close();
		}
		finally {
			this.redis.destroy();
		}
	}

	@Override
	List<ConfigurableApplicationContext> gateways() {
		return List.of(this.gateway);
	}

	@Test
	void libraryBacksOff() {
		assertThat(this.gateway.containsBean("vrGatewayExtension")).isTrue();
		assertThat(this.gateway.getBean(RateLimiter.class)).isInstanceOf(RedisRateLimiter.class);
	}

}
