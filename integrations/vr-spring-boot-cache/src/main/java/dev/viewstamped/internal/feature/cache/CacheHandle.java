package dev.viewstamped.internal.feature.cache;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.feature.cache.LocalCache.Key;
import dev.viewstamped.internal.spi.NonBlockingThreads;
import dev.viewstamped.internal.spi.thread.Futures;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * The cache object returned by one call of {@code CacheManager.getCache}.
 * <p>
 * Spring calls {@link #put} both for a value that {@code @Cacheable} has loaded, which
 * concerns only this instance, and for one that {@code @CachePut} has changed. The two
 * can be told apart because Spring obtains a new handle for each annotation on each
 * method call. A put is a load if the handle's only earlier operation was a miss of the
 * same key. Any other put invalidates the key on the other instances, which is always
 * safe.
 */
final class CacheHandle extends CaffeineCache {

	private final LocalCache local;

	private final Invalidations invalidations;

	private final AfterTransaction afterTransaction;

	private final LateFailures lateFailures;

	private final long createdVersion;

	private volatile boolean used;

	/** The cache miss, if that is the only operation on this handle so far. */
	private volatile @Nullable Miss firstMiss;

	/**
	 * Each thread's last cache miss, in case the application shares this handle between
	 * threads. Created lazily, because most handles serve a single hit.
	 */
	private volatile @Nullable ThreadLocal<@Nullable Miss> lastMiss;

	/**
	 * The key of the latest lookup if that was a miss. Each subscription to the result of
	 * a reactive {@code @Cacheable} method puts it again.
	 */
	private volatile @Nullable Object missedKey;

	CacheHandle(LocalCache local, NativeCacheView view, Invalidations invalidations, AfterTransaction afterTransaction,
			LateFailures lateFailures) {
		super(local.name(), view, local.allowsNull());
		this.local = local;
		this.invalidations = invalidations;
		this.afterTransaction = afterTransaction;
		this.lateFailures = lateFailures;
		this.createdVersion = local.version();
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		long version = this.local.version();
		boolean first = startOperation();
		ValueWrapper found = this.local.find(key);
		if (found == null) {
			missed(new Miss(key, version), first);
		}
		else if (!first) {
			this.missedKey = null;
		}
		return found;
	}

	private synchronized void missed(Miss miss, boolean first) {
		ThreadLocal<@Nullable Miss> misses = Objects.requireNonNullElseGet(this.lastMiss, ThreadLocal::new);
		misses.set(miss);
		this.lastMiss = misses;
		this.missedKey = miss.key();
		this.firstMiss = first ? miss : null;
	}

	private synchronized @Nullable Miss takeFirstMiss() {
		Miss miss = this.firstMiss;
		this.firstMiss = null;
		return miss;
	}

	private @Nullable ValueWrapper find(Object key) {
		startOperation();
		return this.local.find(key);
	}

	private ValueWrapper wrap(@Nullable Object value) {
		toStoreValue(value);
		return new SimpleValueWrapper(value);
	}

	/**
	 * Delegate to {@code get}, so that the lookup reads the local values instead of the
	 * {@link NativeCacheView} that the superclass would use.
	 */
	@Override
	protected @Nullable Object lookup(Object key) {
		ValueWrapper found = get(key);
		return (found != null) ? toStoreValue(found.get()) : null;
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		ValueWrapper found = get(key);
		return (found != null) ? CompletableFuture.completedFuture(found) : null;
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		ValueWrapper hit = find(key);
		if (hit != null) {
			return unwrap(hit);
		}
		Load own = new Load();
		Key hashed = new Key(key);
		ValueWrapper existing = awaitOrAdd(hashed, own);
		if (existing != null) {
			return unwrap(existing);
		}
		try {
			T value = loader.call();
			ValueWrapper loaded = wrap(value);
			this.local.loaded(hashed, own, loaded);
			own.complete(loaded);
			return value;
		}
		catch (Exception ex) {
			throw new ValueRetrievalException(key, loader, ex);
		}
		finally {
			own.thread = null;
			if (own.cancel(false)) {
				this.local.loaded(hashed, own, null);
			}
		}
	}

	/**
	 * Return the key's cached or loading value, or else register the caller's load.
	 */
	private @Nullable ValueWrapper awaitOrAdd(Key key, CompletableFuture<ValueWrapper> own) {
		for (CompletableFuture<ValueWrapper> other = this.local.addIfAbsent(key, own); other != null; other = this.local
			.addIfAbsent(key, own)) {
			if (other instanceof Load load && load.thread == Thread.currentThread()) {
				throw new IllegalStateException("The loader of a key in cache '" + getName() + "' asks for that key");
			}
			if (!other.isDone()) {
				NonBlockingThreads.refuse("cache", getName());
			}
			if (Futures.join(other.handle((_, failure) -> failure == null))) {
				return other.join();
			}
		}
		return null;
	}

	@Override
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		ValueWrapper hit = find(key);
		if (hit != null) {
			return CompletableFuture.completedFuture(unwrap(hit));
		}
		Key hashed = new Key(key);
		CompletableFuture<@Nullable Void> start = new CompletableFuture<>();
		CompletableFuture<ValueWrapper> own = start.thenCompose((_) -> loader.get()).thenApply(this::wrap);
		CompletableFuture<ValueWrapper> result = this.local.addIfAbsent(hashed, own);
		if (result == null) {
			result = own.whenComplete((loaded, _) -> this.local.loaded(hashed, own, loaded));
			start.complete(null);
		}
		return result.thenApply(CacheHandle::unwrap);
	}

	@NullUnmarked
	@SuppressWarnings("unchecked")
	private static <T> T unwrap(ValueWrapper wrapper) {
		return (T) wrapper.get();
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		wrap(value);
		Miss load = takeFirstMiss();
		ThreadLocal<@Nullable Miss> misses = this.lastMiss;
		Miss own = (misses != null) ? misses.get() : null;
		boolean first = startOperation();
		if (load != null && load.key().equals(key)) {
			this.local.store(new Key(key), value, load.version());
		}
		else if (own != null && own.key().equals(key)) {
			write(new Key(key), value, own.version());
		}
		else {
			if (!key.equals(this.missedKey)) {
				this.local.onUsedAsStore();
			}
			write(new Key(key), value, first ? this.createdVersion : this.local.version());
		}
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		Key hashed = new Key(key);
		long version = this.local.version();
		startOperation();
		this.local.onUsedAsStore();
		ValueWrapper existing = awaitOrAdd(hashed, CompletableFuture.completedFuture(wrap(value)));
		if (existing == null) {
			write(hashed, value, version);
		}
		return existing;
	}

	private void write(Key key, @Nullable Object value, long sinceVersion) {
		Consumer<Throwable> onFailure = this.lateFailures.of(getName(),
				(handler, ex) -> handler.handleCachePutError(ex, this, key.value(), value));
		long written = this.local.replace(key, value, sinceVersion);
		this.afterTransaction.run(getName(), (committed) -> {
			if (committed) {
				this.local.replace(key, value, written);
			}
			else {
				this.local.evictKey(key);
			}
			this.invalidations.send(getName(), key, onFailure);
		}, onFailure);
		this.invalidations.send(getName(), key, onFailure);
	}

	@Override
	public void evict(Object key) {
		evictIfPresent(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		return invalidate(new Key(key), (handler, ex) -> handler.handleCacheEvictError(ex, this, key));
	}

	@Override
	public void clear() {
		invalidate();
	}

	@Override
	public boolean invalidate() {
		return invalidate(null, (handler, ex) -> handler.handleCacheClearError(ex, this));
	}

	/** Evict a key, or all keys, now and after the caller's transaction. */
	private boolean invalidate(@Nullable Key key, BiConsumer<CacheErrorHandler, RuntimeException> method) {
		startOperation();
		Consumer<Throwable> onFailure = this.lateFailures.of(getName(), method);
		this.afterTransaction.run(getName(), (_) -> evictEverywhere(key, onFailure), onFailure);
		return evictEverywhere(key, onFailure);
	}

	private boolean evictEverywhere(@Nullable Key key, Consumer<Throwable> onLateFailure) {
		boolean present = (key != null) ? this.local.evictKey(key) : this.local.clear();
		this.invalidations.send(getName(), key, onLateFailure);
		return present;
	}

	/** Forget any earlier miss, and return whether this is the first operation. */
	private boolean startOperation() {
		ThreadLocal<@Nullable Miss> misses = this.lastMiss;
		if (misses != null) {
			this.firstMiss = null;
			misses.remove();
		}
		boolean first = !this.used;
		if (first) {
			this.used = true;
		}
		return first;
	}

	private static final class Load extends CompletableFuture<ValueWrapper> {

		/** The thread that is running the loader. */
		private volatile @Nullable Thread thread = Thread.currentThread();

	}

	private record Miss(Object key, long version) {
	}

}
