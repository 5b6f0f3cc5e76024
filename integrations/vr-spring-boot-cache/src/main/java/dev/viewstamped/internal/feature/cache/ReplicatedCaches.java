package dev.viewstamped.internal.feature.cache;

import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.AsyncCacheLoader;
import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.stats.CacheStats;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.spi.JavaSerialization;
import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.util.Assert;

/**
 * A {@link CaffeineCacheManager} that keeps values in this instance, and replicates their
 * invalidations. It is configured like any other. It also provides the
 * {@linkplain SharedCache shared caches}, to which Caffeine's settings do not apply.
 */
public final class ReplicatedCaches extends CaffeineCacheManager {

	private final Map<String, LocalCache> caches = new ConcurrentHashMap<>();

	private final Map<String, SharedCache> shared = new HashMap<>();

	private final CacheSettings settings;

	private final LongSupplier nanoTime;

	private final LateFailures lateFailures;

	private final AfterTransaction afterTransaction;

	private final Invalidations invalidations;

	ReplicatedCaches(VrOperations operations, CacheSettings settings, LongSupplier nanoTime, UUID instanceId,
			Supplier<CacheErrorHandler> errorHandler) {
		this.settings = settings;
		this.nanoTime = nanoTime;
		this.lateFailures = new LateFailures(errorHandler);
		this.invalidations = new Invalidations(operations, this.caches, this::getCache, settings.maxStaleness(),
				nanoTime, instanceId);
		this.afterTransaction = new AfterTransaction(this.invalidations::clearLater);
		JavaSerialization serialization = new JavaSerialization(settings.classLoader());
		settings.shared()
			.forEach((name, own) -> this.shared.put(name,
					new SharedCache(name, own, operations, instanceId, serialization, this.lateFailures)));
		setCaffeine(Caffeine.newBuilder().maximumSize(settings.maxEntries()).recordStats());
	}

	@Override
	public @Nullable Cache getCache(String name) {
		Cache found = this.shared.get(name);
		return (found == null && super.getCache(name) instanceof Registered local) ? local.newHandle() : found;
	}

	@Override
	public Collection<String> getCacheNames() {
		return Stream.concat(super.getCacheNames().stream(), this.shared.keySet().stream()).distinct().toList();
	}

	@Override
	public void setCacheLoader(CacheLoader<Object, Object> loader) {
		throw refusalOfLoader();
	}

	@Override
	public void setAsyncCacheLoader(AsyncCacheLoader<Object, Object> loader) {
		throw refusalOfLoader();
	}

	private static StartupException refusalOfLoader() {
		return new StartupException("The values of a CacheLoader would escape the invalidations of 'vr.cache.enabled'",
				"Remove the loader, and use @Cacheable(sync = true) or Cache.get(key, loader).");
	}

	@Override
	protected Cache adaptCaffeineCache(String name, com.github.benmanes.caffeine.cache.Cache<Object, Object> cache) {
		if (cache instanceof LoadingCache) {
			throw refusalOfLoader();
		}
		for (String configured : this.shared.keySet()) {
			Assert.state(configured.equals(name) || !relaxed(configured).equals(relaxed(name)),
					() -> ("The cache '%1$s' would be local, because the shared one is named '%2$s'. The name of a property loses "
							+ "punctuation, and in an environment variable its case. Set 'vr.cache.shared[%1$s].time-to-live' in a file")
						.formatted(name, configured));
		}
		Registered registered = new Registered(name, cache);
		this.caches.put(name, registered.local);
		this.invalidations.announce(name);
		return registered;
	}

	private static String relaxed(String name) {
		return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\d]", "");
	}

	/**
	 * Adapt an asynchronous Caffeine cache through its synchronous view, because
	 * {@link CacheHandle} implements asynchronous loading itself.
	 */
	@Override
	protected Cache adaptCaffeineCache(String name, AsyncCache<Object, Object> cache) {
		return adaptCaffeineCache(name, cache.synchronous());
	}

	@Override
	public void resetCaches() {
		getCacheNames().forEach(this::removeCache);
	}

	/** Clear the cache instead of removing it, so that it still gets invalidations. */
	@Override
	public void removeCache(String name) {
		Cache cache = getCache(name);
		if (cache != null) {
			cache.clear();
		}
	}

	Invalidations invalidations() {
		return this.invalidations;
	}

	AfterTransaction afterTransaction() {
		return this.afterTransaction;
	}

	public Statistics statistics() {
		long entries = 0;
		CacheStats total = CacheStats.empty();
		for (LocalCache cache : this.caches.values()) {
			entries += cache.caffeine().estimatedSize();
			total = total.plus(cache.caffeine().stats());
		}
		long failures = this.invalidations.failures();
		for (SharedCache cache : this.shared.values()) {
			total = total.plus(cache.lookups());
			failures += cache.failures();
		}
		return new Statistics(entries, total.hitCount(), total.missCount(), failures,
				!this.invalidations.isCurrent(this.nanoTime.getAsLong()));
	}

	public long sharedLimitBytes(String name) {
		return Objects.requireNonNull(this.shared.get(name)).limitBytes();
	}

	/** The totals of all caches of this instance. */
	public record Statistics(long entries, long hits, long misses, long failures, boolean bypassed) {
	}

	/** The cache that the superclass stores for a name. Callers get a handle instead. */
	private final class Registered extends CaffeineCache {

		private final LocalCache local;

		private final NativeCacheView view;

		Registered(String name, com.github.benmanes.caffeine.cache.Cache<Object, Object> cache) {
			super(name, cache, ReplicatedCaches.this.isAllowNullValues());
			this.local = new LocalCache(this, ReplicatedCaches.this.settings, ReplicatedCaches.this.nanoTime,
					ReplicatedCaches.this.invalidations::isCurrent);
			this.view = new NativeCacheView(this.local, this::newHandle);
		}

		CacheHandle newHandle() {
			return new CacheHandle(this.local, this.view, ReplicatedCaches.this.invalidations,
					ReplicatedCaches.this.afterTransaction, ReplicatedCaches.this.lateFailures);
		}

	}

}
