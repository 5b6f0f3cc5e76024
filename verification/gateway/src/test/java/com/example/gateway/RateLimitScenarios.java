package com.example.gateway;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import reactor.core.publisher.Mono;

import org.springframework.cloud.gateway.config.GatewayProperties;
import org.springframework.cloud.gateway.event.FilterArgsEvent;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.cloud.gateway.filter.FilterDefinition;
import org.springframework.cloud.gateway.route.RouteDefinition;
import org.springframework.cloud.gateway.route.RouteDefinitionWriter;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

/**
 * What a gateway's rate limiter does, whether it is ours or the one for Redis.
 */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RateLimitScenarios {

	private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final AtomicInteger requests = new AtomicInteger();

	abstract List<? extends ApplicationContext> gateways();

	@Test
	void eachKeyOfEachRouteHasABurstAcrossAllInstances() {
		String key = newKey();
		assertThat(statuses("/hourly", key, 5)).containsExactly(200, 200, 200, 429, 429);
		assertThat(statuses("/hourly", newKey(), 1)).containsExactly(200);
		assertThat(statuses("/named", key, 2)).containsExactly(200, 429);
	}

	@Test
	void concurrentRequestsGetExactlyTheBurst() {
		String key = newKey();
		List<CompletableFuture<HttpResponse<String>>> responses = IntStream.range(0, 40)
			.mapToObj((i) -> send(next(), "/hourly", key))
			.toList();
		assertThat(responses).map((response) -> response.join().statusCode())
			.containsOnly(200, 429)
			.filteredOn((status) -> status == 200)
			.hasSize(3);
	}

	@Test
	void responseHasTheHeaders() {
		assertThat(describe(get("/hourly", newKey()))).isEqualTo("200 7200 of 10800, rate 1, cost 3600");
		assertThat(describe(get("/fast", newKey()))).isEqualTo("200 0 of 1, rate 1, cost 1");
	}

	@Test
	void limitComesFromJavaOrFromTheLimitersProperties() {
		assertThat(describe(get("/java", newKey()))).isEqualTo("200 19 of 20, rate 10, cost 1");
		assertThat(describe(get("/property", newKey()))).isEqualTo("200 6 of 7, rate 2, cost 1");
	}

	@Test
	void bucketThatIsTooSmallDeniesEverything() {
		assertThat(describe(get("/closed", newKey()))).isEqualTo("429 0 of 0, rate 1, cost 1");
		assertThat(describe(get("/expensive", newKey()))).isEqualTo("429 5 of 5, rate 1, cost 6");
	}

	@Test
	void burstBelowHalfTheRateLimitsNothing() {
		String key = newKey();
		assertThat(IntStream.range(0, 10).mapToObj((i) -> describe(get("/shallow", key))))
			.containsOnly("200 3 of 4, rate 10, cost 1");
	}

	@Test
	void emptyBucketIsRefilled() {
		String key = newKey();
		awaitStatus("/fast", key, 429);
		awaitStatus("/fast", key, 200);
	}

	@Test
	void longKeysAreDistinct() {
		String key = newKey().repeat(150);
		assertThat(statuses("/named", key + 1, 2)).containsExactly(200, 429);
		assertThat(statuses("/named", key + 2, 1)).containsExactly(200);
	}

	@Test
	void requestWithoutAKeyOrALimitFails() {
		assertThat(get("/hourly", "").statusCode()).isEqualTo(403);
		assertThat(get("/unset", newKey()).statusCode()).isEqualTo(500);
	}

	@Test
	void invalidArgumentsAreRefused() {
		for (Map<String, Object> arguments : List.<Map<String, Object>>of(
				Map.of("redis-rate-limiter.replenishRate", "0"), Map.of("redis-rate-limiter.burstCapacity", "5"),
				Map.of("redis-rate-limiter.replenishRate", "many"),
				Map.of("redis-rate-limiter.replenishRate", "1", "redis-rate-limiter.requestedTokens", "0"))) {
			assertThatRuntimeException().as("%s", arguments)
				.isThrownBy(() -> next().publishEvent(new FilterArgsEvent(this, "invalid", arguments)));
		}
	}

	@Test
	void refreshedRouteKeepsItsBucketsWithinTheNewCapacity() {
		ApplicationContext gateway = next();
		String key = newKey();
		RouteDefinition route = new RouteDefinition("added=forward:/service,Path=/added");
		route.setFilters(List.of(limiter(36_000)));
		load(gateway, route, "36000");
		assertThat(describe(send(gateway, "/added", key).join())).startsWith("200 32400 of 36000");
		route.setFilters(List.of(limiter(3600)));
		load(gateway, route, "3600");
		assertThat(describe(send(gateway, "/added", key).join())).startsWith("200 0 of 3600");
	}

	@Test
	void defaultFilterLimitsARoute() {
		ApplicationContext gateway = next();
		GatewayProperties properties = gateway.getBean(GatewayProperties.class);
		List<RouteDefinition> routes = properties.getRoutes();
		properties.setRoutes(List.of());
		properties.setDefaultFilters(List.of(limiter(3600)));
		try {
			load(gateway, new RouteDefinition("plain=forward:/service,Path=/plain"), "3600");
			String key = newKey();
			assertThat(send(gateway, "/plain", key).join().statusCode()).isEqualTo(200);
			assertThat(send(gateway, "/plain", key).join().statusCode()).isEqualTo(429);
		}
		finally {
			properties.setDefaultFilters(List.of());
			properties.setRoutes(routes);
			gateway.publishEvent(new RefreshRoutesEvent(this));
			await().atMost(Duration.ofMinutes(1))
				.until(() -> send(gateway, "/hourly", newKey()).join().statusCode() == 200);
		}
	}

	private static FilterDefinition limiter(int capacity) {
		FilterDefinition filter = new FilterDefinition("RequestRateLimiter");
		filter.setArgs(Map.of("redis-rate-limiter.replenishRate", "1", "redis-rate-limiter.burstCapacity",
				String.valueOf(capacity), "redis-rate-limiter.requestedTokens", "3600"));
		return filter;
	}

	private void load(ApplicationContext gateway, RouteDefinition route, String capacity) {
		gateway.getBean(RouteDefinitionWriter.class).save(Mono.just(route)).block();
		gateway.publishEvent(new RefreshRoutesEvent(this));
		await().atMost(Duration.ofMinutes(1))
			.until(() -> describe(send(gateway, "/" + route.getId(), newKey()).join())
				.contains(" of " + capacity + ","));
	}

	void awaitStatus(String path, String key, int status) {
		await().atMost(Duration.ofMinutes(1)).until(() -> get(path, key).statusCode() == status);
	}

	List<Integer> statuses(String path, String key, int count) {
		return IntStream.range(0, count).mapToObj((i) -> get(path, key).statusCode()).toList();
	}

	HttpResponse<String> get(String path, String key) {
		return send(next(), path, key).join();
	}

	private ApplicationContext next() {
		List<? extends ApplicationContext> gateways = gateways();
		return gateways.get(this.requests.getAndIncrement() % gateways.size());
	}

	static CompletableFuture<HttpResponse<String>> send(ApplicationContext gateway, String path, String key) {
		HttpRequest.Builder request = HttpRequest.newBuilder(
				URI.create("http://localhost:" + gateway.getEnvironment().getProperty("local.server.port") + path));
		return CLIENT.sendAsync((key.isEmpty() ? request : request.header("Key", key)).build(),
				HttpResponse.BodyHandlers.ofString());
	}

	static String describe(HttpResponse<String> response) {
		return response.statusCode() + " %s of %s, rate %s, cost %s".formatted(
				List.of("X-RateLimit-Remaining", "X-RateLimit-Burst-Capacity", "X-RateLimit-Replenish-Rate", "X-Cost")
					.stream()
					.map((name) -> String.join("+", response.headers().allValues(name)))
					.toArray());
	}

	static String newKey() {
		return UUID.randomUUID().toString();
	}

}
