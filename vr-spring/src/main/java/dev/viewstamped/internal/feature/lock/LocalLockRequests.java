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
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.spi.NonBlockingThreads;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.UserText;
import dev.viewstamped.internal.spi.thread.Futures;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Client-side manager that tracks, renews, caches and releases all of this process's
 * locks and lock requests. It renews the session lease for as long as there are any. A
 * lock that the process has acquired repeatedly stays cached until another process
 * requests it, so the next local thread can acquire it without contacting the group.
 */
final class LocalLockRequests {

	private static final Log logger = NonBlockingLog.of(LocalLockRequests.class);

	/** The number of maintenance rounds per lease period. */
	private static final int ROUNDS = 40;

	private static final int ROUNDS_PER_RECHECK = 4;

	/** The maximum time for which a release waits for the group. */
	private static final long RELEASE_MILLIS = 1000;

	/**
	 * The maximum time for which a stop waits for the confirmation of releases. It covers
	 * a failover. The last instance of a group has no quorum, and would wait in vain.
	 */
	private static final long RELEASE_AT_STOP_MILLIS = 5000;

	private static final long POLL_MILLIS = 10;

	private final VrOperations operations;

	private final Duration lease;

	private final Time time;

	private final CurrentSession session;

	private final ScheduledExecutorService background;

	private final Executor lossCallbacks;

	private final Map<LockRequestId, LocalLockRequest> requests = new ConcurrentHashMap<>();

	private final LockCache cache = new LockCache();

	private final ReleaseQueue releases = new ReleaseQueue(this::sendReleases);

	private final LockWatcher watcher;

	private boolean maintenanceScheduled;

	private long rounds;

	/**
	 * Create the registry of this process's lock requests. It stays idle until the first
	 * request.
	 * @param operations sends commands and queries to the group
	 * @param lease how long the group retains the locks of a process that does not renew
	 * them
	 * @param process supplies the name under which operators see this process
	 * @param time the clocks
	 * @param idGenerator generates unique IDs
	 * @param background a single-threaded executor for tasks that must not be delayed
	 * @param lossCallbacks runs the application's callbacks for lost locks, which may
	 * block
	 */
	LocalLockRequests(VrOperations operations, Duration lease, Supplier<String> process, Time time,
			Supplier<UUID> idGenerator, ScheduledExecutorService background, Executor lossCallbacks) {
		this.operations = operations;
		this.lease = lease;
		this.time = time;
		this.session = new CurrentSession(operations, lease, process, time, idGenerator);
		this.background = background;
		this.lossCallbacks = lossCallbacks;
		this.watcher = new LockWatcher(operations, background, this.requests, this::onContended, this::lose);
	}

	/**
	 * Subscribe to changes from the local replica, which is faster than polling. Must be
	 * called before the replica starts.
	 * @param changes the replica's change feed
	 * @param table the local lock table
	 */
	void listen(ChangeFeed changes, LockTable table) {
		this.watcher.listen(changes, table);
	}

	LockWatcher watcher() {
		return this.watcher;
	}

	/**
	 * Take a lock from this process's cache.
	 * @param usable whether the caller can use a cached lock; if not, the cached lock is
	 * released
	 */
	@Nullable GrantedLock takeCached(String lock, boolean usable) {
		LocalLockRequest request = this.cache.take(lock);
		if (request != null) {
			if (usable && request.isHeld() && isRunning()) {
				return use(request);
			}
			abandon(request);
		}
		return null;
	}

	GrantedLock use(LocalLockRequest request) {
		return request.use(new GrantedLock(request, this, this.lossCallbacks));
	}

	boolean mayCache() {
		return this.watcher.canDetectContention();
	}

	/**
	 * Create a lock request, opening a session first if there is none.
	 */
	LocalLockRequest open(String lock, @Nullable Duration explicitLease, Deadline deadline)
			throws InterruptedException {
		this.releases.expedite(lock);
		while (true) {
			LockSession open = this.session.open(deadline);
			synchronized (this) {
				if (open.isOpen()) {
					return register(new LocalLockRequest(open, lock, explicitLease, this.time));
				}
			}
		}
	}

	private synchronized LocalLockRequest register(LocalLockRequest request) {
		this.requests.put(request.id(), request);
		this.watcher.watch(request.session());
		if (!this.maintenanceScheduled) {
			this.maintenanceScheduled = true;
			scheduleMaintenance();
		}
		return request;
	}

	/**
	 * Record that a request was granted.
	 * @param recallable whether the group will notify this process when another one wants
	 * the lock
	 * @return whether the lock is still held
	 */
	boolean granted(LocalLockRequest request, LockResponse response, boolean recallable) {
		request.granted(response, recallable);
		if (request.isChangedSinceGrant()) {
			this.background.execute(() -> this.watcher.check(request));
		}
		return request.isHeld() || request.hasExplicitLease();
	}

	/**
	 * Drop a request that the group has no record of.
	 */
	void forget(LocalLockRequest request, LockResponse response) {
		if (response.outcome() == Outcome.NO_SESSION) {
			request.session().end();
		}
		this.requests.remove(request.id());
	}

	private void onContended(LocalLockRequest request) {
		request.contended();
		this.releases.expedite(request.lock());
		if (request.tryTake()) {
			abandon(request);
		}
		else if (!request.isAbandoned()) {
			this.operations.submit(new UseLock(request.id())).whenComplete((used, failure) -> {
				if (failure != null) {
					logger.debug("Failed to notify the group that lock '" + UserText.of(request.lock()) + "' is in use",
							failure);
				}
				else if (!used.value() && !request.isAbandoned()) {
					lose(request);
				}
			});
		}
	}

	private void lose(LocalLockRequest request) {
		this.requests.remove(request.id());
		request.lost();
	}

	/**
	 * Abandon a request on the background thread, regardless of the calling thread's
	 * state.
	 */
	void abandonLater(LocalLockRequest request) {
		this.background.execute(() -> abandon(request));
	}

	/**
	 * Abandon a request, unless the group has no record of it.
	 * @return a future that completes when the group responds or the call fails
	 */
	CompletableFuture<?> abandon(LocalLockRequest request) {
		return this.requests.containsKey(request.id()) ? sendRelease(request, true)
				: CompletableFuture.completedFuture(null);
	}

	/**
	 * Send a release to the group. If the group does not respond, the release is retried
	 * later.
	 * @return whether the process held the lock, according to the group or, without a
	 * response, to the local state
	 */
	private CompletableFuture<Boolean> sendRelease(LocalLockRequest request, boolean held) {
		request.abandon();
		return this.operations.submit(request.releaseCommand()).handle((released, failure) -> {
			onReleaseCompleted(request, failure);
			return (released != null) ? released.value() : held;
		});
	}

	private void abandon(List<LocalLockRequest> unused) {
		for (int first = 0; first < unused.size(); first += LockCache.BATCH_SIZE) {
			List<LocalLockRequest> batch = unused.subList(first, Math.min(unused.size(), first + LockCache.BATCH_SIZE));
			batch.forEach(LocalLockRequest::abandon);
			sendReleases(batch);
		}
	}

	private CompletableFuture<?> sendReleases(List<LocalLockRequest> batch) {
		// Submit within a future, so that an exception thrown by submit() also leads to a
		// retry of the release
		return CompletableFuture.completedFuture(new ReleaseLocks(batch.stream().map(LocalLockRequest::id).toList()))
			.thenCompose(this.operations::submit)
			.whenComplete((_, failure) -> batch.forEach((request) -> onReleaseCompleted(request, failure)));
	}

	private void onReleaseCompleted(LocalLockRequest request, @Nullable Throwable failure) {
		if (failure == null || this.session.isStopped()) {
			this.requests.remove(request.id());
		}
		else {
			logger.debug("The group has not yet confirmed the release of lock '" + UserText.of(request.lock()) + "'",
					failure);
			request.onReleaseFailed();
		}
	}

	/**
	 * Release a lock that the application has finished using, or keep it in the cache.
	 * @return whether this process held the lock without interruption until now
	 */
	boolean release(LocalLockRequest request) {
		if (request.isCacheable() && mayCache() && (this.cache.contains(request) || retain(request))) {
			request.markUnused();
			request.free();
			if ((request.isContended() || request.isFinished()) && request.tryTake()) {
				abandon(request);
			}
			return true;
		}
		boolean held = request.isHeld();
		if (!held && !request.hasExplicitLease()) {
			request.markUnused();
			return false;
		}
		if (request.isReleasedWithoutWaiting()) {
			request.abandon();
			this.releases.add(request);
			return held;
		}
		CompletableFuture<Boolean> released = sendRelease(request, held);
		if (NonBlockingThreads.isCurrent()) {
			return held;
		}
		// Put the timeout on a copy of the future. Completing the original would skip the
		// callback in sendRelease, which retries a failed release
		return Futures.join(released.copy().completeOnTimeout(held, RELEASE_MILLIS, TimeUnit.MILLISECONDS));
	}

	private boolean retain(LocalLockRequest request) {
		abandon(this.cache.evict());
		return this.cache.add(request);
	}

	boolean releaseAfter(LocalLockRequest request, Duration delay) {
		request.scheduleRelease(delay);
		request.abandon();
		try {
			boolean held = this.operations.execute(request.releaseCommand());
			onReleaseCompleted(request, null);
			return held;
		}
		catch (VrException ex) {
			onReleaseCompleted(request, ex);
			throw ex;
		}
	}

	/**
	 * Renew a request's explicit lease, if it has one.
	 * @return whether the lock is held
	 */
	boolean renew(LocalLockRequest request, Duration explicitLease) {
		return renew(request, explicitLease, this.operations::execute);
	}

	/**
	 * Start the explicit lease of a request that was granted after waiting.
	 * @return whether the lock is held
	 */
	boolean renew(LocalLockRequest request, Duration explicitLease, Deadline deadline) throws InterruptedException {
		return renew(request, explicitLease, (command) -> deadline.execute(this.operations, command).value());
	}

	private <E extends Exception> boolean renew(LocalLockRequest request, Duration explicitLease, Renewal<E> renewal)
			throws E {
		if (!request.hasExplicitLease()) {
			return request.isHeld();
		}
		LeaseDeadline next = LeaseDeadline.startingNow(explicitLease, this.time);
		long number = request.nextRenewal();
		request.shorten(next);
		if (!renewal.execute(new RenewLock(request.id(), number, explicitLease.toMillis(), false, !request.isHeld()))) {
			lose(request);
			return false;
		}
		request.onRenewed(number, next);
		register(request);
		return true;
	}

	void renewAutomatically(LocalLockRequest request) {
		request.renewIfDue(this.lease, this.operations);
	}

	private void scheduleMaintenance() {
		this.background.schedule(this::maintainAll, this.lease.toNanos() / ROUNDS, TimeUnit.NANOSECONDS);
	}

	private void maintainAll() {
		try {
			this.releases.flush();
			this.requests.values().forEach(this::maintain);
			abandon(this.cache.expire(this.lease.toNanos()));
			maintainSession();
			if (++this.rounds % ROUNDS_PER_RECHECK == 0) {
				this.watcher.recheck();
			}
		}
		catch (RuntimeException ex) {
			logger.error("Maintenance of lock requests failed; it will run again at the next interval", ex);
		}
		synchronized (this) {
			this.maintenanceScheduled = this.session.exists() || !this.requests.isEmpty();
			if (this.maintenanceScheduled) {
				scheduleMaintenance();
			}
		}
	}

	/**
	 * Renew the lock session, or end it if it is idle. Synchronized so that no new
	 * request is registered with a session that is ending.
	 */
	private synchronized void maintainSession() {
		this.session.maintain(!this.requests.isEmpty());
	}

	private void maintain(LocalLockRequest request) {
		renewAutomatically(request);
		if (request.needsRelease()) {
			abandon(request);
		}
		else if (!request.hasExplicitLease() && !request.session().isOpen()) {
			// The lock session has ended, so the request is lost. A request with its own
			// lease is exempt: the group may have granted it, and would then keep it
			lose(request);
		}
		else if (request.hasExpiredInUse()) {
			// Notify the holder, but do not mark the request as lost for good: the holder
			// may still renew the expired lease or release the lock
			this.requests.remove(request.id());
			request.notifyLoss();
		}
		else if (!request.session().isOpen() && !this.session.isStopped()) {
			// A waiter learns that its session has ended, and the group that a job still
			// runs
			request.wake();
			if (request.outlastsSession() && request.lock().startsWith(LockTable.JOB_PREFIX)) {
				request.session().reportLoss();
			}
		}
	}

	/**
	 * Reject new lock requests, wait for the locks in use to be released, and then
	 * release all locks except those with an explicit lease.
	 * @param timeout the maximum time to wait
	 */
	void stop(Duration timeout) {
		this.session.rejectNewRequests();
		this.requests.values().forEach(LocalLockRequest::wake);
		awaitUsers(timeout);
		CompletableFuture<LockSession> ended = this.session.stop();
		if (ended != null) {
			this.requests.values().forEach(this::maintain);
			this.session.awaitEnd(ended);
		}
	}

	private void awaitUsers(Duration timeout) {
		for (long left = timeout.toMillis(); left > 0 && !Thread.currentThread().isInterrupted(); left -= POLL_MILLIS) {
			if (this.requests.values().stream().noneMatch(LocalLockRequest::isBusy)) {
				return;
			}
			if (busyLocks((request) -> !request.isAbandoned()).isEmpty()) {
				left = Math.min(left, RELEASE_AT_STOP_MILLIS);
			}
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
		}
		List<String> unconfirmed = busyLocks(LocalLockRequest::isAbandoned);
		if (!unconfirmed.isEmpty()) {
			logger.warn("The group has not confirmed the release of the locks " + unconfirmed
					+ ", so they may remain held until their leases expire. Once there is a quorum, check "
					+ "/actuator/vr/locks");
		}
		List<String> busy = busyLocks((request) -> !request.isAbandoned());
		if (!busy.isEmpty()) {
			logger.warn("This application is stopping while it still uses the locks " + busy
					+ ". Other instances can acquire them now or, for locks with their own lease, when that lease "
					+ "expires. Finish such work sooner, or increase spring.lifecycle.timeout-per-shutdown-phase "
					+ "and the grace period of the process");
		}
	}

	private List<String> busyLocks(Predicate<LocalLockRequest> filter) {
		return this.requests.values()
			.stream()
			.filter(LocalLockRequest::isBusy)
			.filter(filter)
			.map((request) -> UserText.of(request.lock()))
			.distinct()
			.toList();
	}

	/**
	 * Return whether locks can be acquired, which is the case until {@link #stop} is
	 * called.
	 */
	boolean isRunning() {
		return !this.session.isRejecting();
	}

	/**
	 * Strategy for sending a renewal and waiting for its result.
	 */
	private interface Renewal<E extends Exception> {

		boolean execute(RenewLock command) throws E;

	}

}
