package dev.viewstamped.internal.feature.cache;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Policy;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.caffeine.CaffeineCache;

/**
 * This instance's values of one cache. They are in a Caffeine cache as the application
 * has configured it, and an index finds them by the hashes that invalidations have.
 * <p>
 * Each invalidation raises the version. A value is stored only if its key has not been
 * invalidated since the version at which its caller began to compute it. Hits take no
 * lock.
 */
final class LocalCache {

	/** A version that precedes every invalidation, so that no value is stored with it. */
	private static final long OUTDATED = -1;

	private static final int STRIPES = 1024;

	private final CaffeineCache values;

	private final LongSupplier nanoTime;

	private final LongPredicate current;

	/** The time to live, which applies only if the Caffeine cache has none. */
	private final long timeToLiveNanos;

	private final long maxEntries;

	/**
	 * The stored keys by their hash, or by themselves if they have none, oldest first.
	 * Caffeine may have dropped some of them.
	 */
	private final Map<Object, Stored> index = new LinkedHashMap<>();

	private final Map<Key, CompletableFuture<ValueWrapper>> loading = new HashMap<>();

	/** The version of the last invalidation in each hash bucket of keys. */
	private final long[] invalidated = new long[STRIPES];

	private volatile long version;

	/** A lower bound for the time at which the oldest cached value was stored. */
	private volatile long oldestNanos;

	/**
	 * Create a cache.
	 * @param current whether invalidations are known to arrive at a given time. Otherwise
	 * no value is returned
	 */
	LocalCache(CaffeineCache values, CacheSettings settings, LongSupplier nanoTime, LongPredicate current) {
		Policy<Object, Object> policy = values.getNativeCache().policy();
		this.values = values;
		this.nanoTime = nanoTime;
		this.current = current;
		this.timeToLiveNanos = policy.expireAfterWrite().isPresent() ? Long.MAX_VALUE : settings.timeToLive().toNanos();
		this.maxEntries = policy.eviction().isPresent() ? Long.MAX_VALUE : settings.maxEntries();
		this.oldestNanos = nanoTime.getAsLong();
	}

	String name() {
		return this.values.getName();
	}

	boolean allowsNull() {
		return this.values.isAllowNullValues();
	}

	Cache<Object, Object> caffeine() {
		return this.values.getNativeCache();
	}

	long version() {
		return this.version;
	}

	/** Drop the values that are too old, and return whether the others may be served. */
	boolean isUsable() {
		long nowNanos = this.nanoTime.getAsLong();
		if (nowNanos - this.oldestNanos >= this.timeToLiveNanos) {
			trim(nowNanos);
		}
		return this.current.test(nowNanos);
	}

	@Nullable ValueWrapper find(Object key) {
		return isUsable() ? this.values.get(key) : null;
	}

	/**
	 * Register a load for a key, unless the key is cached or already being loaded. An
	 * invalidation unregisters the load, so later callers do not wait for a stale value.
	 * @return the value that the key already has
	 */
	synchronized @Nullable CompletableFuture<ValueWrapper> addIfAbsent(Key key, CompletableFuture<ValueWrapper> value) {
		if (isUsable()) {
			ValueWrapper stored = caffeine().asMap().containsKey(key.value()) ? this.values.get(key.value()) : null;
			CompletableFuture<ValueWrapper> existing = (stored != null) ? CompletableFuture.completedFuture(stored)
					: this.loading.get(key);
			if (existing != null && !existing.isCompletedExceptionally()) {
				return existing;
			}
		}
		this.loading.put(key, value);
		return null;
	}

	/** Finish a load, and cache its value unless it failed or was invalidated. */
	synchronized void loaded(Key key, CompletableFuture<ValueWrapper> load, @Nullable ValueWrapper value) {
		if (this.loading.remove(key, load) && value != null) {
			put(key, value.get(), false);
		}
	}

	/** Store a loaded value, unless its key was invalidated after the given version. */
	synchronized void store(Key key, @Nullable Object value, long sinceVersion) {
		if (isUnchanged(key, sinceVersion)) {
			put(key, value, false);
		}
	}

	/**
	 * Invalidate a key, and store its new value. If another write has overlapped, their
	 * order is unknown, so nothing is stored.
	 * @param direct whether the application has called {@code put} itself
	 * @return the version with which to repeat the write
	 */
	synchronized long replace(Key key, @Nullable Object value, long sinceVersion, boolean direct) {
		boolean unchanged = isUnchanged(key, sinceVersion);
		evictKey(key);
		if (unchanged) {
			put(key, value, direct);
		}
		return unchanged ? this.version : OUTDATED;
	}

	private void put(Key key, @Nullable Object value, boolean direct) {
		long nowNanos = this.nanoTime.getAsLong();
		Stored before = this.index.remove(key.slot());
		if (before != null && !before.key().equals(key.value())) {
			this.values.evict(before.key());
		}
		this.index.put(key.slot(), new Stored(key.value(), nowNanos, direct));
		this.values.put(key.value(), value);
		if (this.index.size() > 2 * caffeine().estimatedSize() + STRIPES) {
			this.index.values().removeIf((stored) -> !caffeine().asMap().containsKey(stored.key()));
		}
		trim(nowNanos);
	}

	private synchronized void trim(long nowNanos) {
		for (Iterator<Stored> oldest = this.index.values().iterator(); oldest.hasNext();) {
			Stored stored = oldest.next();
			if (nowNanos - stored.nanos() < this.timeToLiveNanos && this.index.size() <= this.maxEntries) {
				this.oldestNanos = stored.nanos();
				return;
			}
			oldest.remove();
			this.values.evict(stored.key());
		}
		this.oldestNanos = nowNanos;
	}

	/**
	 * Return whether a slot has a value for which the application has called {@code put}.
	 */
	synchronized boolean hasDirectPut(Object slot) {
		Stored stored = this.index.get(slot);
		return stored != null && stored.direct();
	}

	/**
	 * Evict a key, even if the application has stored it in the Caffeine cache itself.
	 */
	@SuppressWarnings("ShortCircuitBoolean") // Both evictions must happen
	synchronized boolean evictKey(Key key) {
		return evict(key.slot()) | this.values.evictIfPresent(key.value());
	}

	synchronized boolean evict(Object slot) {
		this.invalidated[stripe(slot)] = ++this.version;
		this.loading.keySet().removeIf((key) -> key.slot().equals(slot));
		Stored stored = this.index.remove(slot);
		return stored != null && this.values.evictIfPresent(stored.key());
	}

	synchronized boolean clear() {
		Arrays.fill(this.invalidated, ++this.version);
		this.loading.clear();
		this.index.clear();
		return this.values.invalidate();
	}

	private boolean isUnchanged(Key key, long sinceVersion) {
		return this.invalidated[stripe(key.slot())] <= sinceVersion;
	}

	private static int stripe(Object slot) {
		return Math.floorMod(slot.hashCode(), STRIPES);
	}

	/** A key of the application, with its {@link KeyHash} if it has one. */
	record Key(Object value, @Nullable Long hash) {

		Key(Object value) {
			this(value, KeyHash.of(value));
		}

		/** Return the index key: the hash that invalidations carry, or else the key. */
		Object slot() {
			return (this.hash != null) ? this.hash : this.value;
		}

	}

	private record Stored(Object key, long nanos, boolean direct) {
	}

}
