package com.example.gateway;

import dev.viewstamped.gateway.VrRateLimiter;
import reactor.core.publisher.Mono;

import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.factory.RequestRateLimiterGatewayFilterFactory;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.context.annotation.Bean;

/**
 * A route with a limit for each user, and one for all of them. The second is configured
 * under {@code redis-rate-limiter.config.all}.
 */
class TwoLimits {

	@Bean
	RouteLocator routeWithTwoLimits(RouteLocatorBuilder builder, RequestRateLimiterGatewayFilterFactory limiters) {
		GatewayFilter forAll = limiters
			.apply((filter) -> filter.setKeyResolver((_) -> Mono.just("all")).setRouteId("all"));
		return builder.routes()
			.route("two", (route) -> route.path("/two")
				.filters((filters) -> filters.requestRateLimiter()
					.rateLimiter(VrRateLimiter.class,
							(limit) -> limit.setReplenishRate(1).setBurstCapacity(3600).setRequestedTokens(3600))
					.and()
					.filter(forAll))
				.uri("forward:/service"))
			.build();
	}

}
