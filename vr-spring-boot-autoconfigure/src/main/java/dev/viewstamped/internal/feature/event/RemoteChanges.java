package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.RemoteSubscriptions.Subscribe;
import dev.viewstamped.internal.service.execution.ChangeListener.Change;
import dev.viewstamped.internal.service.execution.EncodedChange;
import dev.viewstamped.internal.service.map.ReplicatedMaps;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Polling loop with which a client-only application fetches committed changes from the
 * group for its listeners. While changes keep arriving, it polls at intervals so that one
 * query fetches many of them. Otherwise it long-polls.
 */
final class RemoteChanges implements Runnable {

	private static final Log logger = LogFactory.getLog(RemoteChanges.class);

	private static final long INTERVAL_MILLIS = 10;

	private static final long MAX_WAIT_MILLIS = 300;

	private static final long RETRY_MILLIS = 100;

	/**
	 * Kept short because a primary on an older release leaves the command pending, which
	 * blocks later commands.
	 */
	private static final Duration SUBSCRIBE_TIMEOUT = Duration.ofMillis(250);

	private static final long SUBSCRIBE_RETRY_MILLIS = 2000;

	private static final long RENEWAL_NANOS = RecentChanges.SUBSCRIPTION_NANOS / 5;

	private final RecentChanges recent;

	private final ReplicatedMaps maps;

	private final VrOperations operations;

	private final LongSupplier nanoTime;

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

	RemoteChanges(RecentChanges recent, ReplicatedMaps maps, VrOperations operations, LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
		this.recent = recent;
		this.maps = maps;
		this.operations = operations;
	}

	/**
	 * Poll until the thread is interrupted.
	 */
	@Override
	public void run() {
		try {
			long waitMillis = 0;
			while (true) {
				boolean updated = poll(waitMillis);
				waitMillis = updated ? 0 : MAX_WAIT_MILLIS;
				if (updated) {
					TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLIS);
				}
			}
		}
		catch (InterruptedException ex) {
			logger.debug("Event delivery stopped because the application is shutting down");
		}
	}

	/**
	 * Poll once.
	 * @return whether there were any updates
	 */
	boolean poll(long waitMillis) throws InterruptedException {
		List<String> observed = List.copyOf(this.recent.observed());
		try {
			// Read causally, because a replica that lags behind the previous one cannot
			// supply the next changes
			ReadOptions options = (this.token != null) ? ReadOptions.causalAfter(this.token) : ReadOptions.stale();
			QueryResult<FindChanges.Page> result = this.operations
				.queryForResult(new FindChanges(observed, this.position, waitMillis), options);
			this.token = result.token();
			this.failing = false;
			subscribe(observed);
			process(result.value());
			return result.value().isReady();
		}
		catch (VrException ex) {
			if (!this.failing && !Thread.currentThread().isInterrupted()) {
				logger.warn("Event delivery to this application's listeners is paused until the "
						+ "group responds again: " + ex);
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

	private void subscribe(List<String> observed) {
		long nowNanos = this.nanoTime.getAsLong();
		if (this.subscription == null || this.subscription.isCompletedExceptionally()
				|| nowNanos - this.subscribedNanos >= RENEWAL_NANOS) {
			this.subscribedNanos = nowNanos;
			this.subscription = this.operations.submit(new Subscribe(observed), SUBSCRIBE_TIMEOUT)
				.exceptionallyComposeAsync((failure) -> {
					logger.debug("Failed to subscribe to the maps that this application listens to; retrying", failure);
					return CompletableFuture.failedFuture(failure);
				}, CompletableFuture.delayedExecutor(SUBSCRIBE_RETRY_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
		}
	}

	private void process(FindChanges.Page page) {
		List<String> before = this.unknown;
		this.unknown = (page.unknown() != null) ? page.unknown() : List.of();
		if (!before.containsAll(this.unknown)) {
			logger.warn(("The replica that serves this application does not have the replicated maps %s, so their "
					+ "listeners receive no changes. Check 'map' in the listeners' annotations, or deploy a release "
					+ "that has these maps")
				.formatted(this.unknown));
		}
		if (page.missed() || !this.unknown.containsAll(before)) {
			this.recent.ring().restart(page.upTo());
		}
		else {
			for (EncodedChange change : page.changes()) {
				this.recent.ring().add(Change.of(Objects.requireNonNull(this.maps.find(change.map())), change));
			}
		}
		this.position = page.upTo();
	}

}
