package dev.viewstamped.internal.feature.gateway;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.gateway.VrRateLimiter;
import dev.viewstamped.gateway.VrRateLimiter.Config;
import dev.viewstamped.internal.feature.gateway.BucketStore.Request;
import dev.viewstamped.internal.feature.gateway.Limit.Decision;
import dev.viewstamped.internal.spi.codec.Sha256;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.cloud.gateway.event.FilterArgsEvent;
import org.springframework.cloud.gateway.event.PredicateArgsEvent;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.cloud.gateway.event.RefreshRoutesResultEvent;
import org.springframework.cloud.gateway.filter.ratelimit.RateLimiter;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.util.Assert;

/**
 * A {@link RateLimiter} with the arguments, the headers and the decisions of the
 * gateway's {@code RedisRateLimiter}, whose buckets are in the replicated state.
 */
public final class ReplicatedRateLimiter implements VrRateLimiter, ApplicationListener<ApplicationEvent>, Ordered {

	private static final Log logger = NonBlockingLog.of(ReplicatedRateLimiter.class);

	private static final String NAME = "redis-rate-limiter";

	private static final long MAX_CAPACITY = (1L << 53) - 1;

	private static final String PREFIX = "spring.cloud.gateway.server.webflux." + NAME;

	/** The limits by route. The gateway itself adds those of routes in Java. */
	@SuppressWarnings("serial")
	private final Map<String, Config> routes = new ConcurrentHashMap<>() {

		@Override
		public Config put(String routeId, Config config) {
			check(routeId, limitOf(config), get(routeId));
			if (ReplicatedRateLimiter.this.loading) {
				checkOnlyLimit(routeId, config);
			}
			return super.put(routeId, config);
		}

	};

	/** The limits from the properties, by route. */
	private final Map<String, Config> configured;

	/** The routes that have received a limit since they began to be loaded. */
	private final Map<String, Loaded> loaded = new ConcurrentHashMap<>();

	/**
	 * Whether routes are being loaded. In between, the application may replace a limit.
	 */
	private volatile boolean loading = true;

	private final BucketClient buckets;

	private final Headers headers;

	public ReplicatedRateLimiter(BucketClient buckets, Binder properties) {
		this.buckets = buckets;
		this.headers = properties.bindOrCreate(PREFIX, Headers.class);
		this.configured = properties.bind(PREFIX + ".config", Bindable.mapOf(String.class, Config.class))
			.orElseGet(Map::of);
		this.configured.forEach(this.routes::put);
	}

	/** Precede the listeners that load the routes. */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	/**
	 * Follow the gateway as it loads each route, first its predicates and then its
	 * filters.
	 */
	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		switch (event) {
			case RefreshRoutesEvent _ -> {
				this.loaded.clear();
				this.loading = true;
			}
			case PredicateArgsEvent predicate -> this.loaded.remove(predicate.getRouteId());
			case FilterArgsEvent filter -> readArguments(filter.getRouteId(), filter.getArgs());
			case RefreshRoutesResultEvent _ -> this.loading = false;
			default -> {
			}
		}
	}

	private void readArguments(String routeId, Map<String, Object> arguments) {
		if (arguments.keySet().stream().anyMatch((key) -> key.startsWith(NAME + "."))) {
			// Requests load the routes again after a refresh that has failed
			this.loading = true;
			this.routes.put(routeId,
					new Binder(new MapConfigurationPropertySource(arguments)).bindOrCreate(NAME, Config.class));
		}
	}

	/**
	 * Refuse a route's second limit. Filters pass only the ID of their route, so it would
	 * replace the first for all of them.
	 */
	private void checkOnlyLimit(String routeId, Config config) {
		Loaded first = this.loaded.computeIfAbsent(routeId,
				(_) -> new Loaded(limitOf(this.configured.getOrDefault(routeId, config)), this.routes.get(routeId)));
		if (!first.limit().equals(limitOf(config))) {
			// The gateway keeps serving the route as it was before
			this.routes.compute(routeId, (_, _) -> first.replaced());
			throw new IllegalArgumentException(("The route '%s' has two rate limits, of which only one would apply: "
					+ "%s, and %s. Keep one among its filters, the default filters and '%s.config'")
				.formatted(routeId, describe(first.limit()), describe(limitOf(config)), PREFIX));
		}
	}

	private static String describe(Limit limit) {
		return "replenishRate %s, burstCapacity %s and requestedTokens %s".formatted(limit.rate(), limit.capacity(),
				limit.cost());
	}

	private static void check(String routeId, Limit limit, @Nullable Config previous) {
		String values = describe(limit);
		Assert.isTrue(
				limit.rate() >= 1 && limit.cost() >= 1 && limit.capacity() >= 0 && limit.capacity() <= MAX_CAPACITY,
				() -> "The route '%s' has the %s. Set a replenishRate and requestedTokens of at least 1, and a burstCapacity from 0 to %s"
					.formatted(routeId, values, MAX_CAPACITY));
		if ((previous == null || !limit.equals(limitOf(previous))) && limit.isAlwaysFull()
				&& limit.capacity() >= limit.cost()) {
			logger.warn("As with Redis, the route '%s' is not limited by its %s. Raise burstCapacity to replenishRate"
				.formatted(routeId, values));
		}
	}

	private static Limit limitOf(Config config) {
		return new Limit(config.getReplenishRate(), config.getBurstCapacity(), config.getRequestedTokens());
	}

	@Override
	public Mono<Response> isAllowed(String routeId, String id) {
		Config config = this.routes.getOrDefault(routeId, this.routes.get("defaultFilters"));
		if (config == null) {
			throw new IllegalArgumentException(
					"The route '%s' has no rate limit. Set its argument '%s.replenishRate', or in Java call rateLimiter(VrRateLimiter.class, ...)"
						.formatted(routeId, NAME));
		}
		Limit limit = limitOf(config);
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
	static UUID hash(String routeId, String id) {
		return Sha256.keyOf((routeId.length() + ":" + routeId + id).getBytes(StandardCharsets.UTF_8));
	}

	@Override
	public Map<String, Config> getConfig() {
		return this.routes;
	}

	@Override
	public Class<Config> getConfigClass() {
		return Config.class;
	}

	@Override
	public Config newConfig() {
		return new Config();
	}

	/** A route's first limit in this load, and what it had before. */
	private record Loaded(Limit limit, @Nullable Config replaced) {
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
