package com.example.webflux;

import java.io.IOException;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Runs the scenarios on a real Redis, so that they describe what users are used to.
 */
@Tag("thorough")
@EnabledIf(value = "com.example.webflux.RedisServer#isInstalled", disabledReason = "Install redis-server")
class RedisSessionTests extends SessionScenarios {

	private RedisServer redis;

	private ConfigurableApplicationContext shop;

	@BeforeAll
	void start() throws IOException {
		this.redis = RedisServer.start();
		this.shop = SpringApplication.run(Shop.class, "--vr.enabled=false", "--server.port=0",
				"--server.shutdown=immediate", "--spring.data.redis.host=127.0.0.1",
				"--spring.data.redis.port=" + this.redis.port(), "--spring.session.data.redis.repository-type=indexed");
	}

	@AfterAll
	void stop() {
		try {
			this.shop.close();
		}
		finally {
			this.redis.close();
		}
	}

	@Override
	Browser browser() {
		return new Browser(List.of("http://localhost:" + this.shop.getEnvironment().getProperty("local.server.port")));
	}

}
