package com.example.gateway;

import java.util.HashMap;
import java.util.Map;

import dev.viewstamped.gateway.VrRateLimiter;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.cloud.gateway.filter.ratelimit.KeyResolver;
import org.springframework.cloud.gateway.filter.ratelimit.RateLimiter;
import org.springframework.cloud.gateway.filter.ratelimit.RedisRateLimiter;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.GatewayFilterSpec;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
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

	@Bean
	@ConditionalOnBooleanProperty(name = "spring.cloud.gateway.server.webflux.enabled", matchIfMissing = true)
	RouteLocator routeInJava(RouteLocatorBuilder builder, RateLimiter<?> limiter) {
		return builder.routes()
			.route("java",
					(route) -> route.path("/java")
						.filters((limiter instanceof VrRateLimiter) ? Gateway::limit : Gateway::limitWithRedis)
						.uri("forward:/service"))
			.build();
	}

	private static GatewayFilterSpec limit(GatewayFilterSpec filters) {
		return filters.requestRateLimiter()
			.rateLimiter(VrRateLimiter.class, (limit) -> limit.setReplenishRate(10).setBurstCapacity(20))
			.and();
	}

	private static GatewayFilterSpec limitWithRedis(GatewayFilterSpec filters) {
		return filters.requestRateLimiter()
			.rateLimiter(RedisRateLimiter.class, (limit) -> limit.setReplenishRate(10).setBurstCapacity(20))
			.and();
	}

	@RestController
	static class Service {

		@GetMapping("/service")
		String answer() {
			return "ok";
		}

	}

}
