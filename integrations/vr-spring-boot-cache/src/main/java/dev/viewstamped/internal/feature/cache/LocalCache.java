package dev.viewstamped.internal.feature.cache;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Policy;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.caffeine.CaffeineCache;

/**
 * This instance's values of one cache. They are stored in the Caffeine cache that the
 * application has configured. Invalidations carry only the hash of a key, so an index
 * maps hashes to keys.
 * <p>
 * A counter, the <em>version</em>, increases with each invalidation. A caller reads it
 * before computing a value, and the value is stored only if its key has not been
 * invalidated since. Cache hits take no lock.
 */
final class LocalCache {

	/**
	 * A value of the invalidation counter ({@link #version}) that precedes every
	 * invalidation, so that a write which passes it stores nothing.
	 */
	private static final long OUTDATED = -1;

	private static final int STRIPES = 1024;

	private final CaffeineCache values;

	private final LongSupplier nanoTime;

	private final LongPredicate current;

	/** The time to live, which applies only if the Caffeine cache has none. */
	private final long timeToLiveNanos;

	private final long maxEntries;

	/**
	 * Maps the hash of each cached key (or the key itself, if it has no hash) to that
	 * key, oldest first. It may still list keys that Caffeine has evicted.
	 */
	private final Map<Object, Stored> index = new LinkedHashMap<>();

	private final Map<Key, CompletableFuture<ValueWrapper>> loading = new HashMap<>();

	/**
	 * For each hash bucket of keys, the value of the invalidation counter
	 * ({@link #version}) when a key in that bucket was last invalidated.
	 */
	private final long[] invalidated = new long[STRIPES];

	private final AtomicBoolean warned = new AtomicBoolean();

	private volatile long version;

	/** A lower bound for the time at which the oldest cached value was stored. */
	private volatile long oldestNanos;

	/**
	 * Create a cache.
	 * @param current tests whether, at a given time, this instance has recently received
	 * the group's invalidations. If not, every lookup is a miss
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

	/** Warn once that the application writes values that it may expect to read back. */
	void onUsedAsStore() {
		if (this.warned.compareAndSet(false, true)) {
			NonBlockingLog.of(LocalCache.class)
				.warn(("The cache '%1$s' is local, so a value that is put there stays in this instance, and the others "
						+ "only evict theirs. If they cannot load it themselves, as with a code, a counter or a revoked "
						+ "token, share the cache by setting 'vr.cache.shared%2$s.time-to-live'. To preload a value, "
						+ "call Cache.get(key, loader)")
					.formatted(name(), name().matches("[\\w-]+") ? "." + name() : "[" + name() + "]"));
		}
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
	 * @return the cached value or the load in progress, or {@code null} if the given load
	 * was registered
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
			put(key, value.get());
		}
	}

	/**
	 * Store a loaded value, unless its key was invalidated during the load.
	 * @param sinceVersion the invalidation counter when the load began
	 */
	synchronized void store(Key key, @Nullable Object value, long sinceVersion) {
		if (isUnchanged(key, sinceVersion)) {
			put(key, value);
		}
	}

	/**
	 * Invalidate a key, and store its new value. Nothing is stored if the key was also
	 * invalidated concurrently, because it is then unknown which write came last.
	 * @param sinceVersion the invalidation counter before the value was computed
	 * @return the {@code sinceVersion} for repeating this write after a transaction
	 * commits
	 */
	synchronized long replace(Key key, @Nullable Object value, long sinceVersion) {
		boolean unchanged = isUnchanged(key, sinceVersion);
		evictKey(key);
		if (unchanged) {
			put(key, value);
		}
		return unchanged ? this.version : OUTDATED;
	}

	private void put(Key key, @Nullable Object value) {
		long nowNanos = this.nanoTime.getAsLong();
		Stored before = this.index.remove(key.slot());
		if (before != null && !before.key().equals(key.value())) {
			this.values.evict(before.key());
		}
		this.index.put(key.slot(), new Stored(key.value(), nowNanos));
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
	 * Evict a key through the index, and also from Caffeine, because the index lacks keys
	 * that the application has put into the Caffeine cache directly.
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

	private record Stored(Object key, long nanos) {
	}

}
