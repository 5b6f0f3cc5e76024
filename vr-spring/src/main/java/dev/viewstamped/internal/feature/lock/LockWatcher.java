package dev.viewstamped.internal.feature.lock;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LockCommands.FindClaim;
import dev.viewstamped.internal.feature.lock.LockCommands.FindRecalled;
import dev.viewstamped.internal.feature.lock.LockResponse.Outcome;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.handler.execution.ChangeListener;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.UserText;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Client-side watcher that detects when this process's locks are contended or lost. It
 * listens to the change feed of the local replica. A process without a replica long-polls
 * the group instead.
 */
final class LockWatcher implements ChangeListener<LockRequestId, LockRequest> {

	private static final Log logger = NonBlockingLog.of(LockWatcher.class);

	/**
	 * The long-poll timeout. It bounds how long a poll waits on a replica that is cut off
	 * from the group.
	 */
	private static final long WAIT_MILLIS = 1000;

	private static final long RETRY_MILLIS = 50;

	private final VrOperations operations;

	private final ScheduledExecutorService background;

	private final Map<LockRequestId, LocalLockRequest> requests;

	private final Consumer<LocalLockRequest> onContended;

	private final Consumer<LocalLockRequest> onLost;

	private boolean listening;

	/** The session whose requests are being watched. */
	private volatile @Nullable LockSession session;

	private volatile boolean failing;

	/**
	 * Whether the next poll response triggers {@code onContended} for every request that
	 * it lists, and not only for those that the previous response lacked.
	 */
	private boolean rechecking;

	/**
	 * Create a watcher, which is initially inactive.
	 * @param background a single-threaded executor
	 * @param requests the lock requests of this process
	 * @param onContended called for each request whose lock is contended or was
	 * force-released
	 * @param onLost called for each request that no longer holds its lock
	 */
	LockWatcher(VrOperations operations, ScheduledExecutorService background,
			Map<LockRequestId, LocalLockRequest> requests, Consumer<LocalLockRequest> onContended,
			Consumer<LocalLockRequest> onLost) {
		this.operations = operations;
		this.background = background;
		this.requests = requests;
		this.onContended = onContended;
		this.onLost = onLost;
	}

	void listen(ChangeFeed changes, LockTable table) {
		this.listening = true;
		changes.listen(table.requests(), this);
	}

	/**
	 * Return whether changes come from a local replica.
	 */
	boolean isListening() {
		return this.listening;
	}

	/**
	 * Return whether contention is currently being detected, which is required for
	 * caching locks.
	 */
	boolean canDetectContention() {
		return !this.failing;
	}

	@Override
	public void onChange(Change<LockRequestId, LockRequest> change) {
		LocalLockRequest request = this.requests.isEmpty() ? null : this.requests.get(change.key());
		if (request != null && request.changed(change)) {
			this.background.execute(() -> check(request));
		}
	}

	@Override
	public void onRestore() {
		this.requests.values().forEach(LocalLockRequest::onRestored);
		this.background.execute(() -> this.requests.values().forEach(this::check));
	}

	/**
	 * Check the state of a granted request. A request that is still waiting is checked by
	 * its own thread.
	 */
	void check(LocalLockRequest request) {
		LockResponse notified = (request.fencingToken() != 0) ? request.pollChange() : null;
		if (notified != null) {
			handle(request, notified);
		}
		else if (request.fencingToken() != 0) {
			query(request, ReadOptions.stale());
		}
	}

	private void handle(LocalLockRequest request, LockResponse response) {
		if (response.outcome() == Outcome.WANTED) {
			this.onContended.accept(request);
		}
		else if (response.outcome() == Outcome.NONE && !request.isAbandoned()) {
			this.onLost.accept(request);
		}
	}

	private void query(LocalLockRequest request, ReadOptions options) {
		if (request.isAbandoned() || !this.requests.containsKey(request.id())) {
			return;
		}
		this.operations.submitQuery(new FindClaim(request.id(), 0), options).whenComplete((found, failure) -> {
			if (failure != null || found.opNumber() < request.grantOpNumber()) {
				// Retry linearizably, because the local replica may be cut off
				this.background.schedule(() -> query(request, ReadOptions.linearizable()), RETRY_MILLIS,
						TimeUnit.MILLISECONDS);
			}
			else {
				handle(request, found.value());
			}
		});
	}

	/**
	 * Watch a session's requests. Without a local replica, this long-polls the group
	 * until the session ends.
	 */
	synchronized void watch(LockSession openSession) {
		if (openSession.isOpen() && this.session != openSession) {
			this.session = openSession;
			if (!this.listening) {
				watch(openSession, List.of());
			}
		}
	}

	/**
	 * Check this process's locks again, to find contention or loss that was not reported.
	 * A report can be missed if the local replica is cut off from the group, if a lock is
	 * contended twice between two polls, or if a lock has outlived its lock session. Must
	 * be called periodically, from the background thread.
	 */
	void recheck() {
		LockSession openSession = this.session;
		if (this.listening && openSession != null && openSession.isOpen() && !this.requests.isEmpty()) {
			this.operations.submitQuery(new FindRecalled(openSession.id(), List.of(), 0), ReadOptions.linearizable())
				.whenCompleteAsync((found, failure) -> {
					if (failure != null) {
						logger.debug("Failed to query which locks other instances are waiting for", failure);
					}
					else {
						found.value().forEach((number) -> onContended(openSession, number));
					}
				}, this.background);
		}
		this.rechecking = true;
		for (LocalLockRequest request : this.requests.values()) {
			if (request.outlastsSession() && !request.session().isOpen()) {
				this.operations.submitQuery(new FindClaim(request.id(), 0), ReadOptions.linearizable())
					.whenComplete((found, failure) -> {
						if (failure != null) {
							logger.debug("Failed to query the holder of lock '" + UserText.of(request.lock()) + "'",
									failure);
						}
						else {
							handle(request, found.value());
						}
					});
			}
		}
	}

	private void watch(LockSession openSession, List<Long> known) {
		if (!openSession.isOpen()) {
			return;
		}
		FindRecalled poll = new FindRecalled(openSession.id(), known, this.failing ? 0 : WAIT_MILLIS);
		this.operations.submitQuery(poll, ReadOptions.linearizable()).whenComplete((found, failure) -> {
			this.failing = failure != null;
			if (failure != null) {
				logger.debug("Failed to query which locks other instances are waiting for; retrying", failure);
				this.background.schedule(() -> watch(openSession, known), RETRY_MILLIS, TimeUnit.MILLISECONDS);
			}
			else {
				this.background.execute(() -> {
					found.value()
						.stream()
						.filter((number) -> this.rechecking || !known.contains(number))
						.forEach((number) -> onContended(openSession, number));
					this.rechecking = false;
					watch(openSession, found.value());
				});
			}
		});
	}

	private void onContended(LockSession openSession, long number) {
		LocalLockRequest request = this.requests.get(new LockRequestId(openSession.id(), number));
		if (request != null) {
			this.onContended.accept(request);
		}
	}

}
