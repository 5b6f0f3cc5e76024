package dev.viewstamped.internal.feature.cache;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import com.github.benmanes.caffeine.cache.stats.CacheStats;
import dev.viewstamped.VrOperations;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheErrorHandler;

/**
 * {@link CacheManager} that keeps values in this instance, and replicates their
 * invalidations. It creates each cache at its first use.
 */
public final class ReplicatedCaches implements CacheManager {

	private final Map<String, LocalCache> caches = new ConcurrentHashMap<>();

	private final CacheSettings settings;

	private final LongSupplier nanoTime;

	private final Supplier<CacheErrorHandler> errorHandler;

	private final Invalidations invalidations;

	ReplicatedCaches(VrOperations operations, CacheSettings settings, LongSupplier nanoTime, UUID instanceId,
			Supplier<CacheErrorHandler> errorHandler) {
		this.settings = settings;
		this.nanoTime = nanoTime;
		this.errorHandler = errorHandler;
		this.invalidations = new Invalidations(operations, this.caches, settings.maxStaleness(), nanoTime, instanceId);
	}

	@Override
	public Cache getCache(String name) {
		LocalCache local = this.caches.computeIfAbsent(name,
				(absent) -> new LocalCache(this.settings, this.nanoTime, this.invalidations::isCurrent));
		return new CacheHandle(name, local, this.invalidations, this.errorHandler);
	}

	@Override
	public Collection<String> getCacheNames() {
		return Set.copyOf(this.caches.keySet());
	}

	Invalidations invalidations() {
		return this.invalidations;
	}

	public Statistics statistics() {
		long entries = 0;
		CacheStats total = CacheStats.empty();
		for (LocalCache cache : this.caches.values()) {
			entries += cache.caffeine().estimatedSize();
			total = total.plus(cache.caffeine().stats());
		}
		return new Statistics(entries, total.hitCount(), total.missCount(), this.invalidations.failures(),
				!this.invalidations.isCurrent());
	}

	/**
	 * The totals of all caches of this instance.
	 */
	public record Statistics(long entries, long hits, long misses, long failedInvalidations, boolean bypassed) {
	}

}
