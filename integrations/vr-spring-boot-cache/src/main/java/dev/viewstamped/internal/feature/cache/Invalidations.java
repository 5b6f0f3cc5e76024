package dev.viewstamped.internal.feature.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReadToken;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.cache.CacheCommands.Remove;
import dev.viewstamped.internal.feature.cache.InvalidationLog.Announce;
import dev.viewstamped.internal.feature.cache.InvalidationLog.Invalidation;
import dev.viewstamped.internal.feature.cache.InvalidationLog.Page;
import dev.viewstamped.internal.feature.cache.InvalidationLog.Poll;
import dev.viewstamped.internal.feature.cache.LocalCache.Key;
import dev.viewstamped.internal.spi.NonBlockingThreads;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Sends this instance's invalidations, and applies those of the others. Each poll is
 * linearizable, so its answer has every invalidation that was acknowledged before the
 * poll began. The caches count as current for a limited time from that moment, which
 * bounds their staleness on any network.
 */
final class Invalidations {

	private static final Log logger = NonBlockingLog.of(Invalidations.class);

	/**
	 * A long poll waits at most the maximum staleness divided by this number, so that two
	 * polls and a failover can complete before the caches count as stale.
	 */
	private static final int POLLS_PER_STALENESS = 5;

	/** A poll after each write would cost every instance about as much as the write. */
	private static final Duration BUSY_INTERVAL = Duration.ofMillis(5);

	private static final int FEW_INVALIDATIONS = 3;

	private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

	private final VrOperations operations;

	private final Map<String, LocalCache> caches;

	private final Consumer<String> creator;

	private final Duration maxStaleness;

	private final LongSupplier nanoTime;

	private final UUID origin;

	/**
	 * The names of the caches for which sending an invalidation failed or was deferred.
	 * They are cleared on the other instances after the next successful poll.
	 */
	private final Set<String> unsent = ConcurrentHashMap.newKeySet();

	/** The names of the caches that the group knows. */
	private volatile Set<String> announced = Set.of();

	private final LongAdder failures = new LongAdder();

	private volatile boolean started;

	private volatile long confirmedNanos;

	private @Nullable UUID groupId;

	private long next;

	private boolean warned;

	Invalidations(VrOperations operations, Map<String, LocalCache> caches, Consumer<String> creator,
			Duration maxStaleness, LongSupplier nanoTime, UUID origin) {
		this.creator = creator;
		this.operations = operations;
		this.caches = caches;
		this.maxStaleness = maxStaleness;
		this.nanoTime = nanoTime;
		this.origin = origin;
	}

	/**
	 * Clear the caches and mark them as current, since empty caches cannot be stale.
	 */
	void start() {
		this.confirmedNanos = this.nanoTime.getAsLong();
		this.caches.values().forEach(LocalCache::clear);
		this.started = true;
	}

	private boolean isCurrent() {
		return isCurrent(this.nanoTime.getAsLong());
	}

	boolean isCurrent(long nowNanos) {
		return this.started && nowNanos - this.confirmedNanos < this.maxStaleness.toNanos();
	}

	/** Tell the group the name of a cache. If that fails, the next poll repeats it. */
	void announce(String cache) {
		if (this.started && !this.announced.contains(cache) && this.announced.size() < InvalidationLog.MAX_NAMES
				&& cache.length() <= InvalidationLog.MAX_NAME_LENGTH) {
			CompletableFuture.completedFuture(new Announce(cache))
				.thenCompose(this.operations::submit)
				.whenComplete((_, failure) -> {
					if (failure != null) {
						logger.debug("Failed to announce the cache '" + cache + "'", failure);
					}
				});
		}
	}

	long failures() {
		return this.failures.sum();
	}

	/**
	 * Replicate an invalidation. If that fails, or the application is still creating its
	 * beans, the whole cache is invalidated as soon as the group responds.
	 * @param key the key, or {@code null} for all keys
	 * @param onLateFailure receives the failure if this thread must not wait for it
	 */
	void send(String cache, @Nullable Key key, Consumer<Throwable> onLateFailure) {
		if (!this.started) {
			this.unsent.add(cache);
			return;
		}
		Remove remove = (key != null) ? new Remove(cache, KeyDigest.ofLocal(key.value()), false,
				new Invalidation(this.origin, cache.hashCode(), key.hash())) : Remove.all(cache, this.origin);
		if (NonBlockingThreads.isCurrent()) {
			LateFailures.watch(remove.submit(this.operations), (failure) -> {
				onSendFailed();
				onLateFailure.accept(failure);
			});
			return;
		}
		execute(remove);
	}

	private void execute(Remove remove) {
		try {
			remove.execute(this.operations, this.operations::execute);
		}
		catch (RuntimeException ex) {
			onSendFailed();
			throw ex;
		}
	}

	/** Clear a cache here at once, and on the other instances after the next poll. */
	void clearLater(String cache) {
		Objects.requireNonNull(this.caches.get(cache)).clear();
		this.unsent.add(cache);
	}

	/**
	 * Handle a failure to send an invalidation by clearing all caches, here at once and
	 * on the other instances later. One cache is not enough, because the exception may
	 * make Spring skip the remaining evictions of the same annotated method.
	 */
	private void onSendFailed() {
		this.caches.keySet().forEach(this::clearLater);
		this.failures.increment();
	}

	/**
	 * Wait for invalidations, apply them, and return the pause before the next poll.
	 */
	Duration poll() {
		long beganNanos = this.nanoTime.getAsLong();
		long waitMillis = isCurrent() ? this.maxStaleness.toMillis() / POLLS_PER_STALENESS : 0;
		try {
			QueryResult<Page> result = this.operations
				.queryForResult(new Poll(this.next, this.announced.size(), waitMillis), ReadOptions.linearizable());
			apply(result);
			this.confirmedNanos = beganNanos;
			this.warned = false;
			for (String cache : List.copyOf(this.unsent)) {
				this.unsent.remove(cache);
				// Nobody has asked for this, so it must not remove shared entries
				execute(new Remove(cache, null, false, new Invalidation(this.origin, cache.hashCode(), null)));
			}
			this.caches.keySet().forEach(this::announce);
			return isBusy(result.value().invalidations()) ? BUSY_INTERVAL : Duration.ZERO;
		}
		catch (VrException ex) {
			if (!this.warned && !isCurrent()) {
				this.warned = true;
				logger.warn("The caches are bypassed until the group responds again: " + ex.getMessage());
			}
			return RETRY_INTERVAL;
		}
	}

	/** Return whether writes come in batches, or concern no local cache. */
	private boolean isBusy(List<Invalidation> latest) {
		return latest.size() > FEW_INVALIDATIONS || (!latest.isEmpty()
				&& this.caches.keySet().stream().noneMatch((name) -> name.hashCode() == latest.getLast().cache()));
	}

	private void apply(QueryResult<Page> result) {
		Page page = result.value();
		UUID responding = ReadToken.parse(result.token()).groupId();
		boolean otherGroup = this.groupId != null && !this.groupId.equals(responding);
		// Clear the caches if invalidations were missed, the group was replaced, or it
		// was unreachable, in which case other instances may have failed to send theirs
		if (page.missed() || otherGroup || !isCurrent()) {
			this.caches.values().forEach(LocalCache::clear);
		}
		page.invalidations().stream().filter((it) -> !it.origin().equals(this.origin)).forEach(this::apply);
		if (page.names() != null) {
			this.announced = Set.copyOf(page.names());
			this.announced.forEach(this.creator);
		}
		else if (otherGroup) {
			this.announced = Set.of();
		}
		this.groupId = responding;
		this.next = page.next();
	}

	private void apply(Invalidation invalidation) {
		this.caches.forEach((name, cache) -> {
			if (name.hashCode() != invalidation.cache()) {
				return;
			}
			if (invalidation.key() != null) {
				cache.evict(invalidation.key());
			}
			else {
				cache.clear();
			}
		});
	}

}
