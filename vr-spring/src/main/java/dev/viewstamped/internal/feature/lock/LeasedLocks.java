package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandResult;
import dev.viewstamped.HeldLock;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LockCommands.ClaimLock;
import dev.viewstamped.internal.feature.lock.LockCommands.FindClaim;
import dev.viewstamped.internal.feature.lock.LockResponse.Outcome;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.spi.NonBlockingThreads;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.UserText;
import dev.viewstamped.internal.spi.thread.Futures;
import dev.viewstamped.internal.template.RequestThreads;
import dev.viewstamped.internal.template.VrTemplate;
import dev.viewstamped.internal.template.WaitingRequests;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Client-side {@link ReplicatedLocks} implementation, which acquires leased locks by
 * sending commands to the group's {@link LockTable}. A thread either takes a lock that
 * its process has cached, or sends a lock request and waits until it is granted.
 */
final class LeasedLocks implements ReplicatedLocks {

	private static final Log logger = NonBlockingLog.of(LeasedLocks.class);

	private static final int MAX_CLAIMS = 256;

	private static final long FOREVER = Long.MAX_VALUE / 2;

	/** How long to wait for another process to report whether it uses a cached lock. */
	private static final long RESPONSE_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * How often to check whether another process has given up a cached lock, once the
	 * caller's own wait time has elapsed.
	 */
	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	/** How long a timed acquisition waits for the group beyond its timeout. */
	private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private static final long RETRY_MILLIS = 50;

	private static final long PAUSED_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private final LocalLockRequests requests;

	private final VrOperations operations;

	private final Time time;

	private final BooleanSupplier available;

	private final WaitingRequests allowance;

	private final LockWaiters waiters = new LockWaiters();

	/**
	 * Paces a crowd, whose claims the group would shed, and then see in another order.
	 */
	private final Semaphore claims = new Semaphore(MAX_CLAIMS, true);

	/**
	 * Create the locks of a process.
	 * @param available whether the local replica, if any, follows the group
	 */
	LeasedLocks(LocalLockRequests requests, VrOperations operations, BooleanSupplier available, Time time) {
		this.available = available;
		this.requests = requests;
		this.operations = operations;
		this.time = time;
		this.allowance = (operations instanceof VrTemplate template) ? template.waitingRequests()
				: new WaitingRequests();
	}

	@Override
	public HeldLock lock(String name) throws InterruptedException {
		while (true) {
			HeldLock lock = acquire(name, FOREVER, null);
			if (lock != null) {
				return lock;
			}
		}
	}

	@Override
	public @Nullable HeldLock tryLock(String name, Duration wait) throws InterruptedException {
		return acquire(name, nanos(wait), null);
	}

	@Override
	public @Nullable HeldLock tryLock(String name, Duration wait, Duration lease) throws InterruptedException {
		checkLength("lease", lease);
		return acquire(name, nanos(wait), lease);
	}

	static void checkLength(String name, Duration lease) {
		if (lease.compareTo(Duration.ofMillis(1)) < 0 || lease.compareTo(Duration.ofNanos(FOREVER)) > 0) {
			throw new IllegalArgumentException(
					"'%s' must be between 1 ms and 100 years, but is %s".formatted(name, lease));
		}
	}

	private static long nanos(Duration wait) {
		return (wait.compareTo(Duration.ofNanos(FOREVER)) < 0) ? Math.max(0, wait.toNanos()) : FOREVER;
	}

	private @Nullable HeldLock acquire(String name, long waitNanos, @Nullable Duration explicitLease)
			throws InterruptedException {
		if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
			throw new IllegalArgumentException("'name' must have 1 to %s characters, but '%s' has %s"
				.formatted(MAX_NAME_LENGTH, UserText.of(name), name.length()));
		}
		NonBlockingThreads.refuse("lock", name);
		checkInterrupt(name);
		GrantedLock cached = this.requests.takeCached(name, explicitLease == null);
		if (cached != null) {
			return cached;
		}
		Deadline deadline = (waitNanos > 0 && waitNanos < FOREVER) ? Deadline.after(waitNanos + GRACE_NANOS, this.time)
				: Deadline.none(this.time);
		RequestThreads.Wait wait = (waitNanos > 0) ? this.allowance.enterLockWait() : this.allowance.enterLockAttempt();
		if (wait != null) {
			return acquire(name, waitNanos, explicitLease, deadline, wait);
		}
		// There is no room to wait, but a lock without waiters may be free
		HeldLock free = this.waiters.hasAny(name) ? null
				: acquire(name, 0, explicitLease, deadline, this.allowance.enterLockAttempt());
		if (free == null) {
			throw this.allowance.lockRefusal(name);
		}
		return free;
	}

	private @Nullable HeldLock acquire(String name, long waitNanos, @Nullable Duration explicitLease, Deadline deadline,
			RequestThreads.Wait wait) throws InterruptedException {
		long endNanos = this.time.monotonicNanos() + waitNanos;
		try (Turn turn = new Turn(waitNanos)) {
			return acquireFromGroup(name, explicitLease, endNanos, deadline, turn);
		}
		finally {
			wait.end();
		}
	}

	private @Nullable HeldLock acquireFromGroup(String name, @Nullable Duration explicitLease, long endNanos,
			Deadline deadline, Turn turn) throws InterruptedException {
		while (true) {
			try {
				LocalLockRequest request = this.requests.open(name, explicitLease, deadline);
				Outcome outcome = request(request, explicitLease, endNanos, deadline, turn);
				if (outcome == Outcome.GRANTED) {
					return this.requests.use(request);
				}
				if (outcome == Outcome.WAITING || (outcome == Outcome.PAUSED && remainingNanos(endNanos) <= 0)) {
					return null;
				}
				if (outcome == Outcome.PAUSED) {
					TimeUnit.NANOSECONDS.sleep(Math.min(remainingNanos(endNanos), PAUSED_RETRY_NANOS));
				}
			}
			catch (VrException ex) {
				checkInterrupt(name);
				if (!isTransient(ex) || RequestThreads.isRefusal(ex)) {
					throw ex;
				}
				if (!this.requests.isRunning() || remainingNanos(endNanos) <= 0 || deadline.hasExpired()) {
					throw unavailable(name, ex);
				}
				logger.debug("The group did not respond to the request for lock '" + UserText.of(name) + "'; retrying",
						ex);
				TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
			}
		}
	}

	/**
	 * Create the exception for a lock that was not acquired. It reports a definite
	 * failure even if the cause is an unknown outcome, because the request is withdrawn.
	 */
	private static ReplicaUnavailableException unavailable(String lock, VrException cause) {
		ReplicaUnavailableException unavailable = new ReplicaUnavailableException(
				"Lock '%s' was not acquired: %s".formatted(UserText.of(lock), cause.getMessage()));
		unavailable.addSuppressed(cause);
		return unavailable;
	}

	private long remainingNanos(long endNanos) {
		return endNanos - this.time.monotonicNanos();
	}

	private static void checkInterrupt(String lock) throws InterruptedException {
		if (Thread.interrupted()) {
			throw new InterruptedException("Interrupted while waiting for lock '" + UserText.of(lock) + "'");
		}
	}

	private static boolean isTransient(VrException failure) {
		return !(failure instanceof CommandFailedException)
				&& !(failure instanceof CommandRejectedException rejection && !rejection.isRetryable());
	}

	/**
	 * Request a lock and wait for it. The request is withdrawn unless it is granted.
	 * @return {@code GRANTED}, {@code WAITING} if another holder still has the lock, or
	 * {@code PAUSED} or {@code NONE} if the request must be repeated
	 */
	private Outcome request(LocalLockRequest request, @Nullable Duration explicitLease, long endNanos,
			Deadline deadline, Turn turn) throws InterruptedException {
		boolean granted = false;
		try {
			boolean recallable = explicitLease == null && this.requests.mayCache();
			CommandResult<LockResponse> result = deadline.execute(this.operations,
					new ClaimLock(request.id(), request.lock(), Thread.currentThread().getName(),
							remainingNanos(endNanos) > 0, recallable,
							(explicitLease != null) ? explicitLease.toMillis() : 0));
			turn.end();
			LockResponse response = result.value();
			if (response.isWaiting()) {
				QueueKey place = new QueueKey(request.lock(), result.viewstamp().opNumber());
				this.waiters.add(place, request);
				try {
					response = await(request, response, place, endNanos, deadline);
				}
				finally {
					this.waiters.remove(place);
				}
				// If the caller asked for a lease of its own, start it now with a
				// renewal, so that the time spent waiting does not count against it
				granted = response.isGranted() && this.requests.granted(request, response, false)
						&& (explicitLease == null || this.requests.renew(request, explicitLease, deadline));
			}
			else if (response.isGranted()) {
				granted = this.requests.granted(request, response, recallable);
			}
			else {
				this.requests.forget(request, response);
			}
			if (!granted) {
				awaitRelease(request, deadline);
			}
			return granted ? Outcome.GRANTED : (response.isWaiting() || response.outcome() == Outcome.REFUSED)
					? Outcome.WAITING : (response.outcome() == Outcome.PAUSED) ? Outcome.PAUSED : Outcome.NONE;
		}
		finally {
			if (!granted) {
				this.requests.abandonLater(request);
			}
		}
	}

	/**
	 * Withdraw a request and wait for confirmation. Otherwise it could still be granted
	 * and block this thread's next request.
	 */
	private void awaitRelease(LocalLockRequest request, Deadline deadline) throws InterruptedException {
		try {
			Futures.get(this.requests.abandon(request), Math.min(RESPONSE_NANOS, deadline.remainingNanos()));
		}
		catch (ExecutionException | TimeoutException ex) {
			logger.debug("The group has not yet confirmed the cancellation of the request for lock '"
					+ UserText.of(request.lock()) + "'", ex);
		}
	}

	private LockResponse await(LocalLockRequest request, LockResponse claimed, QueueKey place, long endNanos,
			Deadline deadline) throws InterruptedException {
		LockResponse latest = claimed;
		long confirmedNanos = this.time.monotonicNanos();
		// Whether a notification may have been missed, until a query has made up for it
		boolean missed = false;
		while (latest.isWaiting() && request.session().isOpen() && this.requests.isRunning()) {
			long remainingNanos = remainingNanos(endNanos);
			if (deadline.hasExpired() || (remainingNanos <= 0
					&& (latest.outcome() == Outcome.WAITING || remainingNanos < -RESPONSE_NANOS))) {
				return latest;
			}
			long waitNanos = (remainingNanos > 0) ? Math.min(remainingNanos, RESPONSE_NANOS) : POLL_NANOS;
			boolean listening = this.requests.watcher().isListening();
			// Only the first waiter asks the group, and not even that one while the local
			// replica reports the changes
			boolean first = this.waiters.isFirst(place);
			boolean asks = missed || remainingNanos <= 0 || (first && !(listening && this.available.getAsBoolean()));
			LockResponse notified = (listening || !asks)
					? request.awaitChange((first || asks) ? waitNanos : remainingNanos) : null;
			if (notified != null) {
				latest = notified.isWaiting() ? latest : notified;
				continue;
			}
			missed |= request.takeRestored();
			if (!asks && !missed && remainingNanos(endNanos) > 0) {
				continue;
			}
			// The queried replica may be cut off from the group, so read linearizably
			// from time to time
			boolean linearizable = remainingNanos(confirmedNanos + RESPONSE_NANOS) <= 0;
			long waitMillis = listening ? 0 : Math.max(1, TimeUnit.NANOSECONDS.toMillis(waitNanos));
			try {
				QueryResult<LockResponse> found = deadline.query(this.operations,
						new FindClaim(request.id(), waitMillis),
						linearizable ? ReadOptions.linearizable() : ReadOptions.stale());
				boolean stale = found.opNumber() < place.opNumber();
				latest = stale ? latest : found.value();
				missed &= stale;
				confirmedNanos = linearizable ? this.time.monotonicNanos()
						: stale ? confirmedNanos - RESPONSE_NANOS : confirmedNanos;
			}
			catch (VrException ex) {
				checkInterrupt(request.lock());
				if (!isTransient(ex)) {
					throw ex;
				}
				logger.debug("Failed to check whether lock '" + UserText.of(request.lock())
						+ "' is free; the request remains queued", ex);
				TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
			}
		}
		return latest.isWaiting() ? LockResponse.of(Outcome.NO_SESSION) : latest;
	}

	/**
	 * A caller's share of the claims in flight, until the group has answered its own. A
	 * caller whose time is up goes on without one, because its claim joins no queue.
	 */
	private final class Turn implements AutoCloseable {

		private boolean held;

		Turn(long waitNanos) throws InterruptedException {
			this.held = LeasedLocks.this.claims.tryAcquire(waitNanos, TimeUnit.NANOSECONDS);
		}

		@Override
		public void close() {
			end();
		}

		void end() {
			if (this.held) {
				this.held = false;
				LeasedLocks.this.claims.release();
			}
		}

	}

}
