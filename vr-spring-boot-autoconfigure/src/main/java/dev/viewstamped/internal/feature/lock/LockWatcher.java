package dev.viewstamped.internal.feature.lock;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LockCommands.FindAsked;
import dev.viewstamped.internal.feature.lock.LockCommands.FindClaim;
import dev.viewstamped.internal.feature.lock.LockResponse.Outcome;
import dev.viewstamped.internal.service.execution.ChangeFeed;
import dev.viewstamped.internal.service.execution.ChangeListener;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Client-side watcher that detects when this process's locks are contended or lost. It
 * listens to the change feed of the local replica. A process without a replica long-polls
 * the group instead.
 */
final class LockWatcher implements ChangeListener<LockRequestId, LockRequest> {

	private static final Log logger = LogFactory.getLog(LockWatcher.class);

	/**
	 * The long-poll timeout, and therefore how long a partitioned replica can stay
	 * silent.
	 */
	private static final long WAIT_MILLIS = 1000;

	private static final long RETRY_MILLIS = 50;

	private final VrOperations operations;

	private final ScheduledExecutorService background;

	private final Map<LockRequestId, LocalLockRequest> claims;

	private final Consumer<LocalLockRequest> wanted;

	private final Consumer<LocalLockRequest> lost;

	private boolean listening;

	/** The session whose requests are being watched. */
	private volatile @Nullable LockSession session;

	/** Whether the latest poll failed. */
	private volatile boolean failing;

	/**
	 * Whether to process the next response in full, including the requests that are
	 * already known.
	 */
	private boolean rechecking;

	/**
	 * Create a watcher, which is initially inactive.
	 * @param background a single-threaded executor
	 * @param claims the lock requests of this process
	 * @param wanted called for each request whose lock is contended or was force-released
	 * @param lost called for each request that no longer holds its lock
	 */
	LockWatcher(VrOperations operations, ScheduledExecutorService background,
			Map<LockRequestId, LocalLockRequest> claims, Consumer<LocalLockRequest> wanted,
			Consumer<LocalLockRequest> lost) {
		this.operations = operations;
		this.background = background;
		this.claims = claims;
		this.wanted = wanted;
		this.lost = lost;
	}

	void listen(ChangeFeed changes, LockTable table) {
		this.listening = true;
		changes.listen(table.claims(), this);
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
	boolean isHeard() {
		return !this.failing;
	}

	@Override
	public void changed(Change<LockRequestId, LockRequest> change) {
		LocalLockRequest claim = this.claims.isEmpty() ? null : this.claims.get(change.key());
		if (claim != null && claim.changed(change)) {
			this.background.execute(() -> look(claim));
		}
	}

	@Override
	public void restored() {
		this.claims.values().forEach(LocalLockRequest::restored);
		this.background.execute(() -> this.claims.values().forEach(this::look));
	}

	/**
	 * Check the state of a granted request. A request that is still waiting is checked by
	 * its own thread.
	 */
	void look(LocalLockRequest claim) {
		LockResponse heard = (claim.fencingToken() != 0) ? claim.heard() : null;
		if (heard != null) {
			goOn(claim, heard);
		}
		else if (claim.fencingToken() != 0) {
			ask(claim, ReadOptions.stale());
		}
	}

	private void goOn(LocalLockRequest claim, LockResponse answer) {
		if (answer.outcome() == Outcome.WANTED) {
			this.wanted.accept(claim);
		}
		else if (answer.outcome() == Outcome.NONE && !claim.isGivenUp()) {
			this.lost.accept(claim);
		}
	}

	private void ask(LocalLockRequest claim, ReadOptions options) {
		if (claim.isGivenUp() || !this.claims.containsKey(claim.id())) {
			return;
		}
		this.operations.submitQuery(new FindClaim(claim.id(), 0), options).whenComplete((found, failure) -> {
			if (failure != null || found.opNumber() < claim.grantOpNumber()) {
				// The local replica may be cut off from the group
				this.background.schedule(() -> ask(claim, ReadOptions.linearizable()), RETRY_MILLIS,
						TimeUnit.MILLISECONDS);
			}
			else {
				goOn(claim, found.value());
			}
		});
	}

	/**
	 * Watch a session's requests. Without a local replica, this long-polls the group
	 * until the session ends.
	 */
	synchronized void askFor(LockSession open) {
		if (open.isOpen() && this.session != open) {
			this.session = open;
			if (!this.listening) {
				askFor(open, List.of());
			}
		}
	}

	/**
	 * Catch up on changes that the process may have missed. The local replica may be cut
	 * off from the group. The group may also flag the same request twice between two
	 * polls, and it does not flag requests whose session has ended. Must be called
	 * periodically, from the background thread.
	 */
	void recheck() {
		LockSession open = this.session;
		if (this.listening && open != null && open.isOpen() && !this.claims.isEmpty()) {
			this.operations.submitQuery(new FindAsked(open.id(), List.of(), 0), ReadOptions.linearizable())
				.whenCompleteAsync((found, failure) -> {
					if (failure != null) {
						logger.debug("Failed to query which locks other instances are waiting for", failure);
					}
					else {
						found.value().forEach((number) -> wanted(open, number));
					}
				}, this.background);
		}
		this.rechecking = true;
		for (LocalLockRequest claim : this.claims.values()) {
			if (claim.outlastsSession() && !claim.session().isOpen()) {
				this.operations.submitQuery(new FindClaim(claim.id(), 0), ReadOptions.linearizable())
					.whenComplete((found, failure) -> {
						if (failure != null) {
							logger.debug("Failed to query the holder of lock '" + claim.lock() + "'", failure);
						}
						else {
							goOn(claim, found.value());
						}
					});
			}
		}
	}

	private void askFor(LockSession open, List<Long> known) {
		if (!open.isOpen()) {
			return;
		}
		FindAsked question = new FindAsked(open.id(), known, this.failing ? 0 : WAIT_MILLIS);
		this.operations.submitQuery(question, ReadOptions.linearizable()).whenComplete((found, failure) -> {
			this.failing = failure != null;
			if (failure != null) {
				logger.debug("Failed to query which locks other instances are waiting for; retrying", failure);
				this.background.schedule(() -> askFor(open, known), RETRY_MILLIS, TimeUnit.MILLISECONDS);
			}
			else {
				this.background.execute(() -> {
					found.value()
						.stream()
						.filter((number) -> this.rechecking || !known.contains(number))
						.forEach((number) -> wanted(open, number));
					this.rechecking = false;
					askFor(open, found.value());
				});
			}
		});
	}

	private void wanted(LockSession open, long number) {
		LocalLockRequest claim = this.claims.get(new LockRequestId(open.id(), number));
		if (claim != null) {
			this.wanted.accept(claim);
		}
	}

}
