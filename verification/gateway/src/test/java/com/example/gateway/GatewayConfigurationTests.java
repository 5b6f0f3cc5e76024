package com.example.gateway;

import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.gateway.autoconfigure.VrGatewayAutoConfiguration;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.gateway.filter.ratelimit.RateLimiter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.mockito.Mockito.mock;

/**
 * Tests when an application gets the rate limiter.
 */
class GatewayConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class, VrGatewayAutoConfiguration.class));

	@Test
	void gatewayWithoutRedisLimitsItsRoutes() {
		try (EmbeddedVrCluster one = EmbeddedVrCluster.of(Gateway.class)
			.properties(Gateway.withoutRedis(Map.of()))
			.size(1)
			.build()) {
			one.start();
			assertThat(RateLimitScenarios.send(one.replica(0), "/named", "ann").join().statusCode()).isEqualTo(200);
			assertThat(RateLimitScenarios.send(one.replica(0), "/named", "ann").join().statusCode()).isEqualTo(429);
		}
	}

	@Test
	@Tag("thorough")
	void applicationWithoutTheGatewayGetsNoBeanUnlessItStoresBuckets() {
		ApplicationContextRunner plain = this.runner
			.withClassLoader(new FilteredClassLoader("org.springframework.cloud"));
		plain.run((context) -> assertThat(context.getBeanDefinitionNames())
			.noneMatch((name) -> name.matches("(?i).*(gateway|bucket|ratelimit).*")));
		plain.withPropertyValues("vr.gateway.store-buckets=true")
			.run((context) -> assertThat(context).hasBean("vrGatewayExtension").doesNotHaveBean("vrRateLimiter"));
	}

	@Test
	@Tag("thorough")
	void defaultFilterWithAnotherLimitThanARouteFailsTheStart() {
		String filter = "spring.cloud.gateway.server.webflux.default-filters[0].";
		try (EmbeddedVrCluster one = EmbeddedVrCluster.of(Gateway.class)
			.properties(Gateway.withoutRedis(
					Map.of(filter + "name", "RequestRateLimiter", filter + "args.redis-rate-limiter.replenishRate", 2)))
			.size(1)
			.build()) {
			assertThatException().isThrownBy(one::start).withStackTraceContaining("has two rate limits");
		}
	}

	@Test
	@Tag("thorough")
	void secondLimitAppliesUnderAnIdOfItsOwn() {
		String all = "spring.cloud.gateway.server.webflux.redis-rate-limiter.config.all.";
		try (EmbeddedVrCluster one = EmbeddedVrCluster.of(Gateway.class, TwoLimits.class)
			.properties(Gateway.withoutRedis(
					Map.of(all + "replenish-rate", 1, all + "burst-capacity", 7200, all + "requested-tokens", 3600)))
			.size(1)
			.build()) {
			one.start();
			assertThat(Stream.of("ann", "ann", "bob", "eve")
				.map((user) -> RateLimitScenarios.send(one.replica(0), "/two", user).join().statusCode()))
				.containsExactly(200, 429, 200, 429);
		}
	}

	@Test
	@Tag("thorough")
	void ownLimiterWins() {
		this.runner.withBean("own", RateLimiter.class, () -> mock(RateLimiter.class))
			.run((context) -> assertThat(context).getBeanNames(RateLimiter.class).containsExactly("own"));
	}

	@Test
	@Tag("thorough")
	void timeoutWithoutAUnitIsRefused() {
		this.runner.withPropertyValues("vr.gateway.timeout=1")
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("'vr.gateway.timeout'"));
	}

}
