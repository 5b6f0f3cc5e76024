package com.example.gateway;

import java.util.HashMap;
import java.util.Map;

import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.gateway.filter.ratelimit.KeyResolver;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * A gateway whose routes, in {@code application.yaml}, were written for Redis. It limits
 * requests by their header {@code Key}, and forwards them to its own controller.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(Gateway.Service.class)
class Gateway {

	static Map<String, Object> withoutRedis(Map<String, ?> more) {
		Map<String, Object> properties = new HashMap<>(Map.of("spring.autoconfigure.exclude",
				"org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration,"
						+ "org.springframework.boot.data.redis.autoconfigure.DataRedisReactiveAutoConfiguration",
				"vr.gateway.timeout", "1m"));
		properties.putAll(more);
		return properties;
	}

	@Bean
	KeyResolver keyResolver() {
		return (exchange) -> Mono.justOrEmpty(exchange.getRequest().getHeaders().getFirst("Key"));
	}

	@RestController
	static class Service {

		@GetMapping("/service")
		String answer() {
			return "ok";
		}

	}

}
