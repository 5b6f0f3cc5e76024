package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.FindChangesWithOrigins.PageWithOrigins;
import dev.viewstamped.internal.feature.event.RemoteSubscriptions.Subscribe;
import dev.viewstamped.internal.handler.execution.ChangeListener.Change;
import dev.viewstamped.internal.handler.execution.EncodedChange;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Polling loop with which a process fetches committed changes for its listeners from a
 * group of which it is not a member. While changes keep arriving, it polls at intervals
 * so that one query fetches many of them. Otherwise it long-polls.
 */
final class RemoteChanges {

	private static final Log logger = NonBlockingLog.of(RemoteChanges.class);

	private static final long INTERVAL_MILLIS = 10;

	private static final long MAX_WAIT_MILLIS = 300;

	private static final long RETRY_MILLIS = 100;

	/**
	 * The timeout of the command that subscribes to changes. It is short, because this
	 * process's later commands may be queued behind it.
	 */
	private static final Duration SUBSCRIBE_TIMEOUT = Duration.ofMillis(250);

	private static final long SUBSCRIBE_RETRY_MILLIS = 2000;

	private static final long RENEWAL_NANOS = RecentChanges.SUBSCRIPTION_NANOS / 5;

	private final ChangeRing ring;

	private final List<String> observed;

	private final ReplicatedMaps maps;

	private final VrOperations operations;

	private final Runnable onPartitioned;

	private final LongSupplier nanoTime;

	private final Map<String, ReplicatedMap<?, ?>> partitioned = new HashMap<>();

	private long subscribedNanos;

	private long position = -1;

	private @Nullable String token;

	/**
	 * The command that asks all replicas to buffer the changes, or {@code null} if it has
	 * not been sent yet.
	 */
	private @Nullable CompletableFuture<?> subscription;

	/** The maps that do not exist on the most recently queried replica. */
	private List<String> unknown = List.of();

	private boolean failing;

	/**
	 * Create a loop for one group.
	 * @param ring receives the changes
	 * @param observed the names of the maps to fetch
	 * @param operations sends calls to that group
	 * @param onPartitioned called after each poll that reports partitioned maps
	 */
	RemoteChanges(ChangeRing ring, List<String> observed, ReplicatedMaps maps, VrOperations operations,
			Runnable onPartitioned, LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
		this.ring = ring;
		this.observed = observed;
		this.onPartitioned = onPartitioned;
		this.maps = maps;
		this.operations = operations;
	}

	/**
	 * Poll until the group has retired and has no further changes. Then tell the
	 * listeners to reload, because the group may have stopped before its last changes
	 * were fetched.
	 * @param listed whether the group still belongs to the application
	 */
	void pollWhile(BooleanSupplier listed) throws InterruptedException {
		boolean updated = true;
		while (updated || listed.getAsBoolean()) {
			updated = poll(updated ? 0 : MAX_WAIT_MILLIS);
			if (updated) {
				TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLIS);
			}
		}
		this.ring.slotsMovedAway(Math.max(0, this.position));
	}

	/**
	 * Poll once.
	 * @return whether there were any updates
	 */
	boolean poll(long waitMillis) throws InterruptedException {

		try {
			// Read causally, because a replica that lags behind the previous one cannot
			// supply the next changes
			ReadOptions options = (this.token != null) ? ReadOptions.causalAfter(this.token) : ReadOptions.stale();
			PageWithOrigins result = fetch(new FindChanges(this.observed, this.position, waitMillis), options);
			this.failing = false;
			subscribe();
			process(result);
			return result.page().isReady();
		}
		catch (VrException ex) {
			if (!this.failing && !Thread.currentThread().isInterrupted()) {
				logger.warn("Event delivery to this application's listeners is paused until the "
						+ ((this.ring.group() == 0) ? "group" : "group " + this.ring.group()) + " responds again: "
						+ ex);
			}
			this.failing = true;
			TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
			return false;
		}
		catch (IllegalArgumentException ex) {
			logger.info("The group was recreated, so any data may have changed: " + ex.getMessage());
			this.token = null;
			this.subscription = null;
			this.position = -1;
			return true;
		}
	}

	private PageWithOrigins fetch(FindChanges query, ReadOptions options) {
		try {
			return valueOf(this.operations.queryForResult(new FindChangesWithOrigins(query), options));
		}
		catch (CommandRejectedException ex) {
			if (ex.getReason() != Reason.UNKNOWN_COMMAND) {
				throw ex;
			}
			return new PageWithOrigins(valueOf(this.operations.queryForResult(query, options)), List.of());
		}
	}

	private <R> R valueOf(QueryResult<R> result) {
		this.token = result.token();
		return result.value();
	}

	private void subscribe() {
		long nowNanos = this.nanoTime.getAsLong();
		if (this.subscription == null || this.subscription.isCompletedExceptionally()
				|| nowNanos - this.subscribedNanos >= RENEWAL_NANOS) {
			this.subscribedNanos = nowNanos;
			this.subscription = this.operations.submit(new Subscribe(this.observed), SUBSCRIBE_TIMEOUT)
				.exceptionallyComposeAsync((failure) -> {
					logger.debug("Failed to subscribe to the maps that this application listens to; retrying", failure);
					return CompletableFuture.failedFuture(failure);
				}, CompletableFuture.delayedExecutor(SUBSCRIBE_RETRY_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
		}
	}

	private void process(PageWithOrigins result) {
		FindChanges.Page page = result.page();
		List<String> before = this.unknown;
		this.unknown = (page.unknown() != null) ? page.unknown() : List.of();
		if (!before.containsAll(this.unknown)) {
			logger.warn(("The replica that serves this application does not have the replicated maps %s, so their "
					+ "listeners receive no changes. Check 'map' in the listeners' annotations, or deploy a release "
					+ "that has these maps")
				.formatted(this.unknown));
		}
		if (page.partitioned() != null) {
			this.onPartitioned.run();
		}
		if (page.missed() || !this.unknown.containsAll(before)) {
			this.ring.restart(page.upTo());
		}
		else {
			for (int i = 0; i < page.changes().size(); i++) {
				EncodedChange change = page.changes().get(i);
				this.ring.add(Change.of(declarationOf(change.map(), page), this.ring.group(), change,
						result.origins().isEmpty() ? null : result.origins().get(i)));
			}
			if (page.moved() != null) {
				this.ring.slotsMovedAway(page.upTo());
			}
		}
		this.position = page.upTo();
	}

	private ReplicatedMap<?, ?> declarationOf(String map, FindChanges.Page page) {
		return (page.partitioned() != null && page.partitioned().contains(map))
				? this.partitioned.computeIfAbsent(map, this.maps::asPartitioned)
				: Objects.requireNonNull(this.maps.find(map));
	}

}
