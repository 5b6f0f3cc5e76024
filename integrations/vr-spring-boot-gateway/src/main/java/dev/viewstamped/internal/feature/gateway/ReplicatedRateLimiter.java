package dev.viewstamped.internal.feature.gateway;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.internal.feature.gateway.BucketStore.Request;
import dev.viewstamped.internal.feature.gateway.Limit.Decision;
import dev.viewstamped.internal.spi.codec.Sha256;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.cloud.gateway.event.FilterArgsEvent;
import org.springframework.cloud.gateway.filter.ratelimit.RateLimiter;
import org.springframework.context.ApplicationListener;
import org.springframework.util.Assert;

/**
 * A {@link RateLimiter} with the arguments, the headers and the decisions of the
 * gateway's {@code RedisRateLimiter}, whose buckets are in the replicated state.
 */
public final class ReplicatedRateLimiter
		implements RateLimiter<ReplicatedRateLimiter.Arguments>, ApplicationListener<FilterArgsEvent> {

	private static final Log logger = NonBlockingLog.of(ReplicatedRateLimiter.class);

	private static final String NAME = "redis-rate-limiter";

	private static final long MAX_CAPACITY = (1L << 53) - 1;

	private final Map<String, Arguments> routes = new ConcurrentHashMap<>();

	private final BucketClient buckets;

	private final Headers headers;

	public ReplicatedRateLimiter(BucketClient buckets, Binder properties) {
		this.buckets = buckets;
		this.headers = properties.bindOrCreate("spring.cloud.gateway.server.webflux." + NAME, Headers.class);
	}

	/** Read the arguments of a route's filter, whenever the gateway loads the route. */
	@Override
	public void onApplicationEvent(FilterArgsEvent event) {
		if (event.getArgs().keySet().stream().anyMatch((key) -> key.startsWith(NAME + "."))) {
			Arguments arguments = new Binder(new MapConfigurationPropertySource(event.getArgs())).bindOrCreate(NAME,
					Arguments.class);
			Assert.isTrue(arguments.isValid(),
					() -> ("The route '%s' has the '%s' %s. Set a replenishRate and "
							+ "requestedTokens of at least 1, and a burstCapacity from 0 to %s")
						.formatted(event.getRouteId(), NAME, arguments, MAX_CAPACITY));
			if (!arguments.equals(this.routes.put(event.getRouteId(), arguments)) && arguments.limit().isAlwaysFull()
					&& arguments.burstCapacity() >= arguments.requestedTokens()) {
				logger
					.warn("As with Redis, the route '%s' is not limited by its %s. Raise burstCapacity to replenishRate"
						.formatted(event.getRouteId(), arguments));
			}
		}
	}

	@Override
	public Mono<Response> isAllowed(String routeId, String id) {
		Arguments arguments = this.routes.getOrDefault(routeId, this.routes.get("defaultFilters"));
		if (arguments == null) {
			throw new IllegalArgumentException(
					"The route '%s' has no rate limit. Set its argument '%s.replenishRate'".formatted(routeId, NAME));
		}
		Limit limit = arguments.limit();
		return Mono.defer(() -> {
			CompletableFuture<Decision> decision = limit.isAlwaysFull()
					? CompletableFuture.completedFuture(limit.take(limit.capacity()))
					: this.buckets.take(new Request(routeId.hashCode(), hash(routeId, id), limit));
			// The rest of the filter chain must not run on the library's threads
			return decision.isDone() ? Mono.just(decision.join())
					: Mono.fromFuture(decision, true).publishOn(Schedulers.parallel());
		}).map((decision) -> new Response(decision.allowed(), this.headers.of(limit, decision)));
	}

	/** Hash a key, which can have any length and may be a secret. */
	private static UUID hash(String routeId, String id) {
		return Sha256.keyOf((routeId.length() + ":" + routeId + id).getBytes(StandardCharsets.UTF_8));
	}

	@Override
	public Map<String, Arguments> getConfig() {
		return this.routes;
	}

	@Override
	public Class<Arguments> getConfigClass() {
		return Arguments.class;
	}

	@Override
	public Arguments newConfig() {
		return new Arguments(1, 1, 1);
	}

	record Arguments(int replenishRate, @DefaultValue("1") long burstCapacity, @DefaultValue("1") int requestedTokens) {

		boolean isValid() {
			return this.replenishRate >= 1 && this.requestedTokens >= 1 && this.burstCapacity >= 0
					&& this.burstCapacity <= MAX_CAPACITY;
		}

		Limit limit() {
			return new Limit(this.replenishRate, this.burstCapacity, this.requestedTokens);
		}

	}

	record Headers(@DefaultValue("true") boolean includeHeaders,
			@DefaultValue("X-RateLimit-Remaining") String remainingHeader,
			@DefaultValue("X-RateLimit-Replenish-Rate") String replenishRateHeader,
			@DefaultValue("X-RateLimit-Burst-Capacity") String burstCapacityHeader,
			@DefaultValue("X-RateLimit-Requested-Tokens") String requestedTokensHeader) {

		Map<String, String> of(Limit limit, Decision decision) {
			Map<String, String> headers = new HashMap<>();
			if (this.includeHeaders) {
				headers.put(this.remainingHeader, Long.toString(decision.remaining()));
				headers.put(this.replenishRateHeader, Integer.toString(limit.rate()));
				headers.put(this.burstCapacityHeader, Long.toString(limit.capacity()));
				headers.put(this.requestedTokensHeader, Integer.toString(limit.cost()));
			}
			return headers;
		}

	}

}
