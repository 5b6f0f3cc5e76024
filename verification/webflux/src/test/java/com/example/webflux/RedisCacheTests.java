package com.example.webflux;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDateTime;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the scenarios on Spring's {@code RedisCache} and a real Redis, so that they
 * describe what users are used to.
 */
@Tag("thorough")
@EnabledIf(value = "com.example.webflux.RedisServer#isInstalled", disabledReason = "Install redis-server")
class RedisCacheTests extends CacheScenarios {

	private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	@BeforeAll
	void start() {
		this.context.register(Application.class);
		this.context.refresh();
	}

	@AfterAll
	void stop() {
		this.context.close();
	}

	@Override
	ApplicationContext instance(int number) {
		return this.context;
	}

	/** A shared cache deliberately differs in this. */
	@Test
	void timesWithinAMinuteAreTheSameKey() {
		LocalDateTime time = LocalDateTime.of(2026, 1, 1, 12, 0);
		store(0).put(time, "noon");
		assertThat(store(0).get(time.plusSeconds(1))).isNotNull();
	}

	@EnableCaching
	@Import(Accounts.class)
	static class Application {

		@Bean
		RedisServer server() throws IOException {
			return RedisServer.start();
		}

		@Bean
		LettuceConnectionFactory connections(RedisServer server) {
			return new LettuceConnectionFactory("127.0.0.1", server.port());
		}

		/** By default, a put does not wait for Redis. */
		@Bean
		CacheManager cacheManager(LettuceConnectionFactory connections) {
			RedisCacheConfiguration defaults = RedisCacheConfiguration.defaultCacheConfig();
			return RedisCacheManager.builder(RedisCacheWriter.create(connections, (writer) -> writer.immediateWrites()))
				.cacheDefaults(defaults.entryTtl(Duration.ofHours(1)))
				.withCacheConfiguration("brief", defaults.entryTtl(Duration.ofMillis(200)))
				.build();
		}

	}

}
