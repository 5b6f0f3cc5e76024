package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LockCommands.ReleaseLocks;
import dev.viewstamped.internal.feature.lock.LockCommands.RenewLock;
import dev.viewstamped.internal.feature.lock.LockCommands.UseLock;
import dev.viewstamped.internal.feature.lock.LockResponse.Outcome;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.service.execution.ChangeFeed;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Client-side manager that tracks, renews, caches and releases all of this process's
 * locks and lock requests. It renews the session lease for as long as there are any. A
 * released lock stays cached until another process requests it, so the next local thread
 * can acquire it without contacting the group.
 */
public final class LocalLockRequests {

	private static final Log logger = LogFactory.getLog(LocalLockRequests.class);

	/** The number of maintenance rounds per lease period. */
	private static final int ROUNDS = 40;

	private static final int ROUNDS_PER_RECHECK = 4;

	/** The maximum time for which a release waits for the group. */
	private static final long RELEASE_MILLIS = 1000;

	/** The interval at which shutdown checks whether locks are still in use. */
	private static final long LOOK_MILLIS = 10;

	private final VrOperations operations;

	private final Duration lease;

	private final Time time;

	private final CurrentSession session;

	private final ScheduledExecutorService background;

	private final Executor lossCallbacks;

	private final Map<LockRequestId, LocalLockRequest> claims = new ConcurrentHashMap<>();

	private final LockCache kept = new LockCache();

	private final LockWatcher news;

	private boolean maintained;

	private long rounds;

	/**
	 * Create the claims of a process. Nothing happens before the first one is made.
	 * @param operations the group
	 * @param lease how long the group keeps the locks of a process that it does not hear
	 * of
	 * @param process names the process, for operators
	 * @param time the clocks
	 * @param identities gives identities that nobody else has
	 * @param background a single thread, for what must not wait
	 * @param lossCallbacks runs the application's callbacks for lost locks, which may
	 * block
	 */
	public LocalLockRequests(VrOperations operations, Duration lease, Supplier<String> process, Time time,
			Supplier<UUID> identities, ScheduledExecutorService background, Executor lossCallbacks) {
		this.operations = operations;
		this.lease = lease;
		this.time = time;
		this.session = new CurrentSession(operations, lease, process, time, identities);
		this.background = background;
		this.lossCallbacks = lossCallbacks;
		this.news = new LockWatcher(operations, background, this.claims, this::wanted, this::lose);
	}

	/**
	 * Subscribe to changes from the local replica, which is faster than polling. Must be
	 * called before the replica starts.
	 * @param changes the replica's change feed
	 * @param table the local lock table
	 */
	public void listen(ChangeFeed changes, LockTable table) {
		this.news.listen(changes, table);
	}

	LockWatcher news() {
		return this.news;
	}

	/**
	 * Take a lock from this process's cache.
	 * @param usable whether the caller can use a cached lock; if not, the cached lock is
	 * released
	 */
	@Nullable GrantedLock takeKept(String lock, boolean usable) {
		LocalLockRequest claim = this.kept.take(lock);
		if (claim != null) {
			if (usable && claim.isHeld() && isRunning()) {
				return use(claim);
			}
			giveUp(claim);
		}
		return null;
	}

	GrantedLock use(LocalLockRequest claim) {
		return claim.use(new GrantedLock(claim, this, this.lossCallbacks));
	}

	boolean mayKeep() {
		return this.news.isHeard();
	}

	/**
	 * Create a lock request, opening a session first if there is none.
	 */
	LocalLockRequest open(String lock, @Nullable Duration own, Deadline deadline) throws InterruptedException {
		while (true) {
			LockSession open = this.session.open(deadline);
			synchronized (this) {
				if (open.isOpen()) {
					return register(new LocalLockRequest(open, lock, own, this.time));
				}
			}
		}
	}

	private synchronized LocalLockRequest register(LocalLockRequest claim) {
		this.claims.put(claim.id(), claim);
		this.news.askFor(claim.session());
		if (!this.maintained) {
			this.maintained = true;
			maintainLater();
		}
		return claim;
	}

	/**
	 * Record that a request was granted.
	 * @param keep whether the process may cache the lock until another process requests
	 * it
	 * @return whether the lock is still held
	 */
	boolean granted(LocalLockRequest claim, LockResponse answer, boolean keep) {
		claim.granted(answer, keep);
		if (claim.isChangedSinceGrant()) {
			this.background.execute(() -> this.news.look(claim));
		}
		return claim.isHeld() || claim.hasOwnLease();
	}

	/**
	 * Drop a request that the group has no record of.
	 */
	void forget(LocalLockRequest claim, LockResponse answer) {
		if (answer.outcome() == Outcome.NO_SESSION) {
			claim.session().end();
		}
		this.claims.remove(claim.id());
	}

	private void wanted(LocalLockRequest claim) {
		claim.wanted();
		if (claim.takeFree()) {
			giveUp(claim);
		}
		else if (!claim.isGivenUp()) {
			this.operations.submit(new UseLock(claim.id())).whenComplete((used, failure) -> {
				if (failure != null) {
					logger.debug("Failed to notify the group that lock '" + claim.lock() + "' is in use", failure);
				}
				else if (!used.value() && !claim.isGivenUp()) {
					lose(claim);
				}
			});
		}
	}

	private void lose(LocalLockRequest claim) {
		this.claims.remove(claim.id());
		claim.lost();
	}

	/**
	 * Abandon a request on the background thread, regardless of the calling thread's
	 * state.
	 */
	void giveUpLater(LocalLockRequest claim) {
		this.background.execute(() -> giveUp(claim));
	}

	/**
	 * Abandon a request, unless the group has no record of it.
	 * @return a future that completes when the group responds or the call fails
	 */
	CompletableFuture<?> giveUp(LocalLockRequest claim) {
		return this.claims.containsKey(claim.id()) ? tellRelease(claim, true) : CompletableFuture.completedFuture(null);
	}

	/**
	 * Send a release to the group. If the group does not respond, the release is retried
	 * later.
	 * @return whether the process held the lock, according to the group or, without a
	 * response, to the local state
	 */
	private CompletableFuture<Boolean> tellRelease(LocalLockRequest claim, boolean held) {
		claim.giveUp();
		return this.operations.submit(claim.releaseCommand()).handle((released, failure) -> {
			told(claim, failure);
			return (released != null) ? released.value() : held;
		});
	}

	/** Release unused locks in batches. */
	private void giveUp(List<LocalLockRequest> unused) {
		for (int first = 0; first < unused.size(); first += LockCache.BATCH) {
			List<LocalLockRequest> some = unused.subList(first, Math.min(unused.size(), first + LockCache.BATCH));
			some.forEach(LocalLockRequest::giveUp);
			// A call that throws, for example inside a handler, is retried like any other
			// failure
			CompletableFuture.completedFuture(new ReleaseLocks(some.stream().map(LocalLockRequest::id).toList()))
				.thenCompose(this.operations::submit)
				.whenComplete((released, failure) -> some.forEach((claim) -> told(claim, failure)));
		}
	}

	private void told(LocalLockRequest claim, @Nullable Throwable failure) {
		if (failure == null || this.session.isStopped()) {
			this.claims.remove(claim.id());
		}
		else {
			logger.debug("The group has not yet confirmed the release of lock '" + claim.lock() + "'", failure);
			claim.notReleased();
		}
	}

	/**
	 * Release a lock on behalf of its user.
	 * @return {@code true} if no other holder can have had the lock
	 */
	boolean release(LocalLockRequest claim) {
		if (claim.isKeepable() && mayKeep() && (this.kept.contains(claim) || keep(claim))) {
			claim.unused();
			claim.free();
			if ((claim.isWanted() || claim.isOver()) && claim.takeFree()) {
				giveUp(claim);
			}
			return true;
		}
		boolean held = claim.isHeld();
		if (!held && !claim.hasOwnLease()) {
			claim.unused();
			return false;
		}
		// Time out a copy: completing the stage itself would skip its handler, which
		// retries or drops the request
		return tellRelease(claim, held).copy().completeOnTimeout(held, RELEASE_MILLIS, TimeUnit.MILLISECONDS).join();
	}

	private boolean keep(LocalLockRequest claim) {
		giveUp(this.kept.evict());
		return this.kept.add(claim);
	}

	boolean releaseAfter(LocalLockRequest claim, Duration rest) {
		claim.freeAfter(rest);
		claim.giveUp();
		try {
			boolean held = this.operations.execute(claim.releaseCommand());
			told(claim, null);
			return held;
		}
		catch (VrException ex) {
			told(claim, ex);
			throw ex;
		}
	}

	/**
	 * Renew a request's explicit lease, if it has one.
	 * @return whether the lock is held
	 */
	boolean renew(LocalLockRequest claim, Duration own) {
		return renew(claim, own, this.operations::execute);
	}

	/**
	 * Start the explicit lease of a request that was granted after waiting.
	 * @return whether the lock is held
	 */
	boolean renew(LocalLockRequest claim, Duration own, Deadline deadline) throws InterruptedException {
		return renew(claim, own, (command) -> deadline.execute(this.operations, command).value());
	}

	private <E extends Exception> boolean renew(LocalLockRequest claim, Duration own, Renewal<E> renewal) throws E {
		if (!claim.hasOwnLease()) {
			return claim.isHeld();
		}
		LeaseDeadline next = LeaseDeadline.begin(own, this.time);
		long number = claim.nextRenewal();
		claim.shorten(next);
		if (!renewal.execute(new RenewLock(claim.id(), number, own.toMillis(), false))) {
			lose(claim);
			return false;
		}
		claim.renewed(number, next);
		register(claim);
		return true;
	}

	private void maintainLater() {
		this.background.schedule(this::maintainAll, this.lease.toNanos() / ROUNDS, TimeUnit.NANOSECONDS);
	}

	private void maintainAll() {
		try {
			this.claims.values().forEach(this::maintain);
			giveUp(this.kept.expire(this.lease.toNanos()));
			maintainSession();
			if (++this.rounds % ROUNDS_PER_RECHECK == 0) {
				this.news.recheck();
			}
		}
		catch (RuntimeException ex) {
			logger.error("Maintenance of lock requests failed; it will run again at the next interval", ex);
		}
		synchronized (this) {
			this.maintained = this.session.exists() || !this.claims.isEmpty();
			if (this.maintained) {
				maintainLater();
			}
		}
	}

	/**
	 * Synchronized with new requests, so that none is registered with a session that is
	 * ending.
	 */
	private synchronized void maintainSession() {
		this.session.maintain(!this.claims.isEmpty());
	}

	private void maintain(LocalLockRequest claim) {
		if (claim.isToBeReleased()) {
			giveUp(claim);
		}
		else if (!claim.hasOwnLease() && !claim.session().isOpen()) {
			// A request with an explicit lease may have been granted even though no
			// response arrived. It would outlive the session, so it is retained until the
			// group confirms its release.
			lose(claim);
		}
		else if (claim.hasRunOut()) {
			// The user may still renew or release it
			this.claims.remove(claim.id());
			claim.tellLoss();
		}
	}

	/**
	 * Reject new lock requests, wait for the locks in use to be released, and then
	 * release all locks except those with an explicit lease.
	 * @param patience the maximum time to wait
	 */
	public void stop(Duration patience) {
		this.session.refuseMore();
		this.claims.values().forEach(LocalLockRequest::wake);
		awaitUsers(patience);
		CompletableFuture<LockSession> ended = this.session.stop();
		if (ended != null) {
			this.claims.values().forEach(this::maintain);
			this.session.awaitEnd(ended);
		}
	}

	private void awaitUsers(Duration patience) {
		for (long left = patience.toMillis(); left > 0
				&& !Thread.currentThread().isInterrupted(); left -= LOOK_MILLIS) {
			if (this.claims.values().stream().noneMatch(LocalLockRequest::isBusy)) {
				return;
			}
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
		}
		List<String> unconfirmed = busyLocks(LocalLockRequest::isGivenUp);
		if (!unconfirmed.isEmpty()) {
			logger.warn("The group has not confirmed the release of the locks " + unconfirmed
					+ ", so they may remain held until their leases expire. Once there is a quorum, check "
					+ "/actuator/vr/locks");
		}
		List<String> busy = busyLocks((claim) -> !claim.isGivenUp());
		if (!busy.isEmpty()) {
			logger.warn("This application is stopping while it still uses the locks " + busy
					+ ". Other instances can acquire them now or, for locks with their own lease, when that lease "
					+ "expires. Finish such work sooner, or increase spring.lifecycle.timeout-per-shutdown-phase "
					+ "and the grace period of the process");
		}
	}

	private List<String> busyLocks(Predicate<LocalLockRequest> filter) {
		return this.claims.values()
			.stream()
			.filter(LocalLockRequest::isBusy)
			.filter(filter)
			.map(LocalLockRequest::lock)
			.distinct()
			.toList();
	}

	/**
	 * Return whether locks can be acquired, which is the case until {@link #stop} is
	 * called.
	 */
	public boolean isRunning() {
		return !this.session.isRefusing();
	}

	/**
	 * Strategy for sending a renewal and waiting for its result.
	 */
	private interface Renewal<E extends Exception> {

		boolean execute(RenewLock command) throws E;

	}

}
