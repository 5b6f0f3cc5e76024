package dev.viewstamped.internal.feature.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import dev.viewstamped.internal.feature.cache.LocalCache.Key;
import dev.viewstamped.internal.support.NonBlockingThreads;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.support.SimpleValueWrapper;
import org.springframework.util.Assert;

/**
 * One caller's access to a cache.
 * <p>
 * Spring calls {@link #put} both for a value that {@code @Cacheable} has loaded, which
 * concerns only this instance, and for one that {@code @CachePut} has changed. But it
 * asks for the cache again for each operation of each call. A put is therefore a load if
 * all that its handle has done before is to miss that key. Any other put invalidates the
 * other instances, which is always safe.
 */
final class CacheHandle implements Cache {

	private final String name;

	private final LocalCache local;

	private final Invalidations invalidations;

	private final Supplier<CacheErrorHandler> errorHandler;

	private final long createdVersion;

	private final AtomicBoolean used = new AtomicBoolean();

	/** The first operation, if it was a miss and none has followed. */
	private final AtomicReference<@Nullable Miss> firstMiss = new AtomicReference<>();

	/** Each thread's last miss, for an application that keeps and shares the handle. */
	private final ThreadLocal<@Nullable Miss> lastMiss = new ThreadLocal<>();

	CacheHandle(String name, LocalCache local, Invalidations invalidations, Supplier<CacheErrorHandler> errorHandler) {
		this.name = name;
		this.local = local;
		this.invalidations = invalidations;
		this.errorHandler = errorHandler;
		this.createdVersion = local.version();
	}

	@Override
	public String getName() {
		return this.name;
	}

	@Override
	public Object getNativeCache() {
		return this.local.caffeine();
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		boolean first = startOperation();
		Miss miss = new Miss(key, this.local.version());
		CompletableFuture<ValueWrapper> found = this.local.find(new Key(key));
		if (found != null && found.isDone() && !found.isCompletedExceptionally()) {
			return found.join();
		}
		this.firstMiss.set(first ? miss : null);
		this.lastMiss.set(miss);
		return null;
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		ValueWrapper found = get(key);
		T value = (found != null) ? unwrap(found) : null;
		Assert.state(value == null || type == null || type.isInstance(value),
				() -> "The cached value is not of the required " + type + ": " + value);
		return value;
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		ValueWrapper found = get(key);
		return (found != null) ? CompletableFuture.completedFuture(found) : null;
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		Load own = new Load();
		ValueWrapper existing = awaitOrAdd(new Key(key), own);
		if (existing != null) {
			return unwrap(existing);
		}
		try {
			T value = loader.call();
			own.complete(new SimpleValueWrapper(value));
			return value;
		}
		catch (Exception ex) {
			throw new ValueRetrievalException(key, loader, ex);
		}
		finally {
			own.thread = null;
			own.cancel(false);
		}
	}

	/**
	 * Wait for a load in progress. Its failure concerns only its own caller.
	 */
	private @Nullable ValueWrapper awaitOrAdd(Key key, CompletableFuture<ValueWrapper> own) {
		for (CompletableFuture<ValueWrapper> other = findOrAdd(key, own); other != null; other = findOrAdd(key, own)) {
			if (other instanceof Load load && load.thread == Thread.currentThread()) {
				throw new IllegalStateException("The loader of a key in cache '" + this.name + "' asks for that key");
			}
			if (!other.isDone()) {
				NonBlockingThreads.refuse("cache", this.name);
			}
			if (other.handle((value, failure) -> failure == null).join()) {
				return other.join();
			}
		}
		return null;
	}

	private @Nullable CompletableFuture<ValueWrapper> findOrAdd(Key key, CompletableFuture<ValueWrapper> own) {
		startOperation();
		CompletableFuture<ValueWrapper> found = this.local.find(key);
		return (found != null) ? found : this.local.addIfAbsent(key, own);
	}

	@Override
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		CompletableFuture<@Nullable Void> start = new CompletableFuture<>();
		CompletableFuture<ValueWrapper> own = start.thenCompose((started) -> loader.get())
			.thenApply(SimpleValueWrapper::new);
		CompletableFuture<ValueWrapper> existing = findOrAdd(new Key(key), own);
		if (existing == null) {
			start.complete(null);
		}
		return ((existing != null) ? existing : own).thenApply(CacheHandle::unwrap);
	}

	@NullUnmarked
	@SuppressWarnings("unchecked")
	private static <T> T unwrap(ValueWrapper wrapper) {
		return (T) wrapper.get();
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		Miss load = this.firstMiss.getAndSet(null);
		Miss own = this.lastMiss.get();
		boolean first = startOperation();
		if (load != null && load.key().equals(key)) {
			this.local.store(new Key(key), value, load.version());
		}
		else if (own != null && own.key().equals(key)) {
			write(new Key(key), value, own.version());
		}
		else {
			write(new Key(key), value, first ? this.createdVersion : this.local.version());
		}
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		Key hashed = new Key(key);
		long version = this.local.version();
		ValueWrapper existing = awaitOrAdd(hashed, CompletableFuture.completedFuture(new SimpleValueWrapper(value)));
		if (existing == null) {
			write(hashed, value, version);
		}
		return existing;
	}

	private void write(Key key, @Nullable Object value, long sinceVersion) {
		long written = this.local.replace(key, value, sinceVersion);
		AfterTransaction.run((committed) -> {
			if (committed) {
				this.local.replace(key, value, written);
			}
			else {
				this.local.evict(key.slot());
			}
			this.invalidations.send(this.name, key.hash());
		}, (ex) -> this.errorHandler.get().handleCachePutError(ex, this, key.value(), value));
		this.invalidations.send(this.name, key.hash());
	}

	@Override
	public void evict(Object key) {
		evictIfPresent(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		startOperation();
		Key hashed = new Key(key);
		AfterTransaction.run((committed) -> evictEverywhere(hashed),
				(ex) -> this.errorHandler.get().handleCacheEvictError(ex, this, key));
		return evictEverywhere(hashed);
	}

	private boolean evictEverywhere(Key key) {
		boolean present = this.local.evict(key.slot());
		this.invalidations.send(this.name, key.hash());
		return present;
	}

	@Override
	public void clear() {
		invalidate();
	}

	@Override
	public boolean invalidate() {
		startOperation();
		AfterTransaction.run((committed) -> clearEverywhere(),
				(ex) -> this.errorHandler.get().handleCacheClearError(ex, this));
		return clearEverywhere();
	}

	private boolean clearEverywhere() {
		boolean hadEntries = this.local.clear();
		this.invalidations.send(this.name, null);
		return hadEntries;
	}

	/**
	 * Forget the miss before this operation, and return whether it is the first.
	 */
	private boolean startOperation() {
		this.firstMiss.set(null);
		this.lastMiss.remove();
		return !this.used.getAndSet(true);
	}

	private static final class Load extends CompletableFuture<ValueWrapper> {

		/** The thread that is running the loader. */
		private volatile @Nullable Thread thread = Thread.currentThread();

	}

	private record Miss(Object key, long version) {
	}

}
