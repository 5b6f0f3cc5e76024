package dev.viewstamped.internal.feature.cache;

import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import com.github.benmanes.caffeine.cache.stats.CacheStats;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.cache.CacheCommands.Entry;
import dev.viewstamped.internal.feature.cache.CacheCommands.Get;
import dev.viewstamped.internal.feature.cache.CacheCommands.Put;
import dev.viewstamped.internal.feature.cache.CacheCommands.Remove;
import dev.viewstamped.internal.feature.cache.CacheCommands.Stored;
import dev.viewstamped.internal.feature.cache.InvalidationLog.Invalidation;
import dev.viewstamped.internal.spi.CallRetry;
import dev.viewstamped.internal.spi.JavaSerialization;
import dev.viewstamped.internal.spi.NonBlockingThreads;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.thread.Futures;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.serializer.support.SerializationFailedException;
import org.springframework.util.Assert;

/**
 * A cache whose entries are in the {@link CacheStore}. Like Spring's {@code RedisCache},
 * it takes no part in transactions, because a failed login must be counted even though
 * its transaction rolls back.
 */
public final class SharedCache extends AbstractValueAdaptingCache {

	private static final Log logger = NonBlockingLog.of(SharedCache.class);

	private static final int WARNING_PERCENT = 80;

	private final String name;

	private final CacheSettings.Shared settings;

	private final VrOperations operations;

	private final UUID origin;

	private final JavaSerialization serialization;

	private final LateFailures lateFailures;

	private final PendingWrites pending = new PendingWrites();

	private final LongAdder hits = new LongAdder();

	private final LongAdder misses = new LongAdder();

	private final LongAdder failures = new LongAdder();

	private final AtomicBoolean warned = new AtomicBoolean();

	private final LongAdder puts = new LongAdder();

	private final LongAdder evictions = new LongAdder();

	private final AtomicBoolean nearlyFull = new AtomicBoolean();

	/** The limit that the group has applied to the latest put. */
	private volatile long limitBytes;

	SharedCache(String name, CacheSettings.Shared settings, VrOperations operations, UUID origin,
			JavaSerialization serialization, LateFailures lateFailures) {
		super(true);
		this.name = name;
		this.settings = settings;
		this.limitBytes = settings.maxBytes();
		this.operations = operations;
		this.origin = origin;
		this.serialization = serialization;
		this.lateFailures = lateFailures;
	}

	@Override
	public String getName() {
		return this.name;
	}

	@Override
	public Object getNativeCache() {
		return this;
	}

	@Override
	protected @Nullable Object lookup(Object key) {
		UUID digest = KeyDigest.of(key);
		awaitPending(digest);
		return read(counted(
				CallRetry.call(() -> this.operations.query(new Get(this.name, digest), ReadOptions.linearizable()))));
	}

	@Override
	public CompletableFuture<@Nullable ValueWrapper> retrieve(Object key) {
		UUID digest = KeyDigest.of(key);
		return after(digest, () -> this.operations.submitQuery(new Get(this.name, digest), ReadOptions.linearizable()))
			.thenApply((result) -> toValueWrapper(read(counted(result.value()))));
	}

	/** A loaded value never replaces one that was stored during the load. */
	@Override
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		ValueWrapper found = get(key);
		if (found != null) {
			return valueOr(found, null);
		}
		T loaded;
		try {
			loaded = loader.call();
		}
		catch (Exception ex) {
			throw new ValueRetrievalException(key, loader, ex);
		}
		try {
			return valueOr(putIfAbsent(key, loaded), loaded);
		}
		catch (RuntimeException failure) {
			try {
				return afterFailedPut(key, loaded, failure);
			}
			catch (RuntimeException ex) {
				// Spring unwraps this type, and does not load the value again
				throw new ValueRetrievalException(key, loader, ex);
			}
		}
	}

	/**
	 * Report that a loaded value was not stored. Spring would take the exception for a
	 * failed read, and load the value again.
	 */
	private <T> T afterFailedPut(Object key, T loaded, Throwable failure) {
		this.lateFailures.errorHandler().get().handleCachePutError(LateFailures.unwrap(failure), this, key, loaded);
		return loaded;
	}

	@Override
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		return retrieve(key)
			.thenCompose((found) -> (found != null) ? CompletableFuture.completedFuture(valueOr(found, null))
					: loader.get().thenCompose((loaded) -> storeLoaded(key, loaded)));
	}

	private <T> CompletableFuture<T> storeLoaded(Object key, T loaded) {
		// Serialize inside the future, so that a failure also reaches the error handler
		return CompletableFuture.supplyAsync(() -> putOf(key, loaded, true), Runnable::run)
			.thenCompose((put) -> after(put.key(), () -> submit(put)))
			.thenApply((existing) -> valueOr(toValueWrapper(read(existing)), loaded))
			.exceptionally((failure) -> afterFailedPut(key, loaded, failure));
	}

	@NullUnmarked
	@SuppressWarnings("unchecked")
	private static <T> T valueOr(ValueWrapper found, T other) {
		return (found != null) ? (T) found.get() : other;
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		Put put = putOf(key, value, false);
		if (NonBlockingThreads.isCurrent()) {
			writeLater(put.key(), put.value().length, () -> submit(put),
					(handler, ex) -> handler.handleCachePutError(ex, this, key, value));
			return;
		}
		execute(put);
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		return toValueWrapper(read(execute(putOf(key, value, true))));
	}

	/** Send a put, and return the entry that has prevented it, if any. */
	private @Nullable Entry execute(Put put) {
		awaitPending(put.key());
		try {
			return onStored(CallRetry.call(() -> this.operations.execute(put)));
		}
		catch (CommandRejectedException ex) {
			Put empty = withoutValueOrThrow(put, ex);
			return onStored(CallRetry.call(() -> this.operations.execute(empty)));
		}
	}

	private CompletableFuture<@Nullable Entry> submit(Put put) {
		return this.operations.submit(put)
			.exceptionallyCompose(
					(failure) -> this.operations.submit(withoutValueOrThrow(put, LateFailures.unwrap(failure))))
			.<@Nullable Entry>thenApply((result) -> onStored(result.value()));
	}

	/**
	 * Return a put without a value, which only removes the old one, if a reloadable value
	 * is too large for a command. Throw any other failure.
	 */
	private Put withoutValueOrThrow(Put put, RuntimeException failure) {
		if (this.settings.reloadable() && failure instanceof CommandRejectedException rejected
				&& rejected.getReason() == CommandRejectedException.Reason.TOO_LARGE) {
			return new Put(put.cache(), put.key(), new byte[0], put.ifAbsent(), put.settings(), put.invalidation());
		}
		throw failure;
	}

	@Override
	public void evict(Object key) {
		evictIfPresent(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		return remove(new Remove(this.name, KeyDigest.of(key), false, invalidationOf(key)),
				(handler, ex) -> handler.handleCacheEvictError(ex, this, key));
	}

	@Override
	public void clear() {
		invalidate();
	}

	@Override
	public boolean invalidate() {
		return remove(Remove.all(this.name, this.origin), (handler, ex) -> handler.handleCacheClearError(ex, this));
	}

	private boolean remove(Remove remove, BiConsumer<CacheErrorHandler, RuntimeException> onFailure) {
		UUID key = remove.onwards() ? null : remove.key();
		if (NonBlockingThreads.isCurrent()) {
			writeLater(key, 0, () -> remove.submit(this.operations), onFailure);
			return false;
		}
		awaitPending(key);
		return remove.execute(this.operations, (batch) -> CallRetry.call(() -> this.operations.execute(batch)));
	}

	private void writeLater(@Nullable UUID key, int bytes, Supplier<CompletableFuture<?>> write,
			BiConsumer<CacheErrorHandler, RuntimeException> onFailure) {
		Assert.state(this.settings.reloadable(),
				() -> ("The shared cache '%s' was not changed, because the thread %s cannot wait until the write is stored. "
						+ "Call the Cache itself inside ReactiveVrOperations.call, or give @Cacheable the attribute sync = true. "
						+ "If the values can be loaded again, set vr.cache.shared.%1$s.reloadable=true instead")
					.formatted(this.name, Thread.currentThread().getName()));
		if (this.warned.compareAndSet(false, true)) {
			logger
				.warn(("A write to the shared cache '%s' cannot wait on a non-blocking thread, so other instances see "
						+ "it slightly later, and a failure reaches only the CacheErrorHandler or the log. If the caller "
						+ "depends on the write, call the Cache itself inside ReactiveVrOperations.call")
					.formatted(this.name));
		}
		CompletableFuture<?> outcome = this.pending.add(key, bytes, write);
		try {
			// During an outage, the write has already been refused
			outcome.getNow(null);
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException refusal) ? refusal : ex;
		}
		LateFailures.watch(outcome, (failure) -> {
			this.failures.increment();
			this.lateFailures.of(this.name, onFailure).accept(failure);
		});
	}

	private void awaitPending(@Nullable UUID key) {
		NonBlockingThreads.refuse("shared cache", this.name);
		Futures.join(this.pending.before(key));
	}

	/** Send a call after the pending writes, and complete off the library's threads. */
	private <T> CompletableFuture<T> after(UUID key, Supplier<CompletableFuture<T>> call) {
		return this.pending.before(key).thenCompose((_) -> call.get()).whenCompleteAsync((_, _) -> {
		}, NonBlockingThreads.executorLikeCurrent());
	}

	private Invalidation invalidationOf(Object key) {
		return new Invalidation(this.origin, this.name.hashCode(), KeyHash.of(key));
	}

	private Put putOf(Object key, @Nullable Object value, boolean ifAbsent) {
		return new Put(this.name, KeyDigest.of(key), write(toStoreValue(value)), ifAbsent, this.settings,
				invalidationOf(key));
	}

	/** Serialize a value, and check that it does not make each read of its key fail. */
	private byte[] write(Object value) {
		try {
			byte[] bytes = this.serialization.write(value);
			this.serialization.read(bytes);
			return bytes;
		}
		catch (RuntimeException ex) {
			throw new IllegalArgumentException(("The shared cache '%s' cannot store a value of %s: %s. The value and "
					+ "everything it references must be Serializable")
				.formatted(this.name, value.getClass(), NestedExceptionUtils.getMostSpecificCause(ex)), ex);
		}
	}

	private @Nullable Object read(@Nullable Entry entry) {
		try {
			return (entry != null) ? toStoreValue(this.serialization.read(entry.value()).value()) : null;
		}
		catch (RuntimeException | LinkageError ex) {
			throw new SerializationFailedException(("A value in the shared cache '%s' cannot be deserialized: %s. "
					+ "If its class has changed, clear or rename the cache")
				.formatted(this.name, NestedExceptionUtils.getMostSpecificCause(ex)), ex);
		}
	}

	private @Nullable Entry counted(@Nullable Entry entry) {
		((entry != null) ? this.hits : this.misses).increment();
		return entry;
	}

	/**
	 * Count a put, and warn once each time that the cache fills up.
	 * @return the entry that has prevented the put, if any
	 */
	private @Nullable Entry onStored(Stored stored) {
		this.puts.add((stored.existing() == null) ? 1 : 0);
		this.evictions.add(stored.evictions());
		this.limitBytes = stored.limitBytes();
		if (stored.usedBytes() > 0) {
			long percent = 100 * stored.usedBytes() / stored.limitBytes();
			if (percent < WARNING_PERCENT / 2) {
				this.nearlyFull.set(false);
			}
			else if (percent >= WARNING_PERCENT && !this.nearlyFull.getAndSet(true)) {
				logger.warn("The shared cache '%s' is %s %% full, and will refuse new entries at %s bytes. %s"
					.formatted(this.name, percent, stored.limitBytes(),
							CacheStore.remedy(this.name, this.settings, stored.limitBytes())));
			}
		}
		return stored.existing();
	}

	long limitBytes() {
		return this.limitBytes;
	}

	long puts() {
		return this.puts.sum();
	}

	CacheStats lookups() {
		return CacheStats.of(this.hits.sum(), this.misses.sum(), 0, 0, 0, this.evictions.sum(), 0);
	}

	long failures() {
		return this.failures.sum();
	}

}
