package dev.viewstamped.internal.feature.gateway;

import java.util.Map;

import dev.viewstamped.gateway.VrRateLimiter.Config;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.cloud.gateway.event.FilterArgsEvent;
import org.springframework.cloud.gateway.event.PredicateArgsEvent;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.cloud.gateway.event.RefreshRoutesResultEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.Mockito.mock;

/**
 * Tests that {@link ReplicatedRateLimiter} tells a route's second limit from a changed
 * one.
 */
class RouteLimitTests {

	private static final String CONFIGURED = "spring.cloud.gateway.server.webflux.redis-rate-limiter.config.configured.";

	private final ReplicatedRateLimiter limiter = new ReplicatedRateLimiter(mock(BucketClient.class),
			new Binder(new MapConfigurationPropertySource(
					Map.of(CONFIGURED + "replenish-rate", 1, CONFIGURED + "burst-capacity", 3))));

	@Test
	void secondLimitOfARouteIsRefusedWhereverTheFirstCameFrom() {
		filter("arguments", 3);
		assertRefused(() -> filter("arguments", 40));
		inJava("java", 3);
		assertRefused(() -> inJava("java", 40));
		assertRefused(() -> filter("configured", 40));
	}

	@Test
	void limitMayBeRepeatedOrChangeWithTheNextLoad() {
		filter("route", 3);
		filter("route", 3);
		publish(new RefreshRoutesEvent(this));
		filter("route", 4);
		publish(new PredicateArgsEvent(this, "route", Map.of()));
		filter("route", 5);
		publish(new RefreshRoutesResultEvent(this));
		inJava("route", 6);
		inJava("route", 7);
		assertCapacity("route", 7);
	}

	@Test
	void refusedRefreshKeepsTheLimitOfTheRouteThatStillServes() {
		filter("route", 5);
		publish(new RefreshRoutesResultEvent(this));
		publish(new RefreshRoutesEvent(this));
		filter("route", 40);
		assertRefused(() -> filter("route", 3));
		assertCapacity("route", 5);
	}

	private void assertCapacity(String route, long capacity) {
		assertThat(this.limiter.getConfig()).extractingByKey(route).returns(capacity, Config::getBurstCapacity);
	}

	private static void assertRefused(ThrowingCallable load) {
		assertThatIllegalArgumentException().isThrownBy(load)
			.withMessageContainingAll("two rate limits", "burstCapacity 3", "burstCapacity 40");
	}

	private void filter(String route, int capacity) {
		publish(new FilterArgsEvent(this, route,
				Map.of("redis-rate-limiter.replenishRate", 1, "redis-rate-limiter.burstCapacity", capacity)));
	}

	private void inJava(String route, int capacity) {
		this.limiter.getConfig().put(route, new Config().setReplenishRate(1).setBurstCapacity(capacity));
	}

	private void publish(ApplicationEvent event) {
		SimpleApplicationEventMulticaster events = new SimpleApplicationEventMulticaster();
		events.addApplicationListener(this.limiter);
		events.multicastEvent(event);
	}

}
