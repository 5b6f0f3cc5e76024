package dev.viewstamped.internal.feature.cache;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * This instance's values of one cache. Each invalidation raises its version. A value is
 * stored only if its key has not been invalidated since the version at which its caller
 * began to compute it. Reads take no lock.
 */
final class LocalCache {

	/** A version that is before every invalidation. */
	private static final long OUTDATED = -1;

	private static final int STRIPES = 1024;

	private final Cache<Object, Entry> entries;

	private final BooleanSupplier current;

	/** The version of the last invalidation in each stripe of keys. */
	private final long[] invalidated = new long[STRIPES];

	private volatile long version;

	/**
	 * Create an empty cache.
	 * @param current whether invalidations are known to arrive. Otherwise no value is
	 * returned
	 */
	LocalCache(CacheSettings settings, LongSupplier nanoTime, BooleanSupplier current) {
		this.entries = Caffeine.newBuilder()
			.maximumSize(settings.maxEntries())
			.expireAfterWrite(settings.timeToLive())
			.ticker(nanoTime::getAsLong)
			.recordStats()
			.build();
		this.current = current;
	}

	Cache<?, ?> caffeine() {
		return this.entries;
	}

	long version() {
		return this.version;
	}

	/**
	 * Return the value of a key, which may still be loading.
	 */
	@Nullable CompletableFuture<ValueWrapper> find(Key key) {
		return this.current.getAsBoolean() ? valueOf(key, this.entries.getIfPresent(key.slot())) : null;
	}

	/**
	 * Add a value that is being loaded, unless the key has one. An invalidation removes
	 * it like any other, so later callers neither find nor wait for it.
	 * @return the value that the key already has
	 */
	synchronized @Nullable CompletableFuture<ValueWrapper> addIfAbsent(Key key, CompletableFuture<ValueWrapper> value) {
		CompletableFuture<ValueWrapper> existing = this.current.getAsBoolean()
				? valueOf(key, this.entries.asMap().get(key.slot())) : null;
		if (existing == null) {
			Entry loading = new Entry(key, value);
			this.entries.put(key.slot(), loading);
			value.whenComplete((loaded, failure) -> {
				if (failure != null) {
					this.entries.asMap().remove(key.slot(), loading);
				}
			});
		}
		return existing;
	}

	private static @Nullable CompletableFuture<ValueWrapper> valueOf(Key key, @Nullable Entry entry) {
		return (entry != null && entry.key().equals(key) && !entry.value().isCompletedExceptionally()) ? entry.value()
				: null;
	}

	/**
	 * Store a value that was loaded.
	 */
	synchronized void store(Key key, @Nullable Object value, long sinceVersion) {
		if (isUnchanged(key, sinceVersion)) {
			this.entries.put(key.slot(),
					new Entry(key, CompletableFuture.completedFuture(new SimpleValueWrapper(value))));
		}
	}

	/**
	 * Invalidate a key, and store its new value. If another write has overlapped, nobody
	 * knows which was the last, so the key stays empty.
	 * @return the version with which to repeat the write
	 */
	synchronized long replace(Key key, @Nullable Object value, long sinceVersion) {
		boolean unchanged = isUnchanged(key, sinceVersion);
		evict(key.slot());
		long written = unchanged ? this.version : OUTDATED;
		store(key, value, written);
		return written;
	}

	synchronized boolean evict(Object slot) {
		this.invalidated[stripe(slot)] = ++this.version;
		return this.entries.asMap().remove(slot) != null;
	}

	synchronized boolean clear() {
		Arrays.fill(this.invalidated, ++this.version);
		boolean hadEntries = !this.entries.asMap().isEmpty();
		this.entries.invalidateAll();
		return hadEntries;
	}

	private boolean isUnchanged(Key key, long sinceVersion) {
		return this.invalidated[stripe(key.slot())] <= sinceVersion;
	}

	private static int stripe(Object slot) {
		return Math.floorMod(slot.hashCode(), STRIPES);
	}

	/**
	 * A key of the application, with its {@link KeyHash} if it has one.
	 */
	record Key(Object value, @Nullable Long hash) {

		Key(Object value) {
			this(value, KeyHash.of(value));
		}

		/** An entry is stored under its hash, which is all that an invalidation has. */
		Object slot() {
			return (this.hash != null) ? this.hash : this.value;
		}

	}

	private record Entry(Key key, CompletableFuture<ValueWrapper> value) {
	}

}
