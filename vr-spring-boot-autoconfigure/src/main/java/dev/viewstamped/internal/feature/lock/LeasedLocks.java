package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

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
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Client-side {@link ReplicatedLocks} implementation, which acquires leased locks by
 * sending commands to the group's {@link LockTable}. A thread either takes a lock that
 * its process has cached, or sends a lock request and waits until it is granted.
 */
public final class LeasedLocks implements ReplicatedLocks {

	private static final Log logger = LogFactory.getLog(LeasedLocks.class);

	private static final long FOREVER = Long.MAX_VALUE / 2;

	/** How long a process may take to report whether it is using a cached lock. */
	private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** The polling interval once the wait time has elapsed. */
	private static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	/** How long a timed acquisition waits for the group beyond its timeout. */
	private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private static final long RETRY_MILLIS = 50;

	private final LocalLockRequests claims;

	private final VrOperations operations;

	private final Time time;

	/**
	 * Create the locks for a process. No work is done until the first lock is requested.
	 * @param claims the lock requests of this process
	 * @param operations the client for the group
	 * @param time the clocks
	 */
	public LeasedLocks(LocalLockRequests claims, VrOperations operations, Time time) {
		this.claims = claims;
		this.operations = operations;
		this.time = time;
	}

	@Override
	public HeldLock lock(String name) throws InterruptedException {
		while (true) {
			HeldLock lock = take(name, FOREVER, null);
			if (lock != null) {
				return lock;
			}
		}
	}

	@Override
	public @Nullable HeldLock tryLock(String name, Duration wait) throws InterruptedException {
		return take(name, nanos(wait), null);
	}

	@Override
	public @Nullable HeldLock tryLock(String name, Duration wait, Duration lease) throws InterruptedException {
		checkLength("lease", lease);
		return take(name, nanos(wait), lease);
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

	private @Nullable HeldLock take(String name, long waitNanos, @Nullable Duration own) throws InterruptedException {
		if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
			throw new IllegalArgumentException("'name' must have 1 to %s characters, but '%s' has %s"
				.formatted(MAX_NAME_LENGTH, name, name.length()));
		}
		checkInterrupt(name);
		GrantedLock kept = this.claims.takeKept(name, own == null);
		if (kept != null) {
			return kept;
		}
		long end = this.time.monotonicNanos() + waitNanos;
		Deadline deadline = (waitNanos > 0 && waitNanos < FOREVER) ? Deadline.after(waitNanos + GRACE_NANOS, this.time)
				: Deadline.none(this.time);
		while (true) {
			try {
				LocalLockRequest claim = this.claims.open(name, own, deadline);
				Outcome outcome = claim(claim, own, end, deadline);
				if (outcome == Outcome.GRANTED) {
					return this.claims.use(claim);
				}
				if (outcome == Outcome.WAITING) {
					return null;
				}
			}
			catch (VrException ex) {
				checkInterrupt(name);
				if (!mayPass(ex)) {
					throw ex;
				}
				if (!this.claims.isRunning() || left(end) <= 0 || deadline.hasExpired()) {
					throw unavailable(name, ex);
				}
				logger.debug("The group did not respond to the request for lock '" + name + "'; retrying", ex);
				TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
			}
		}
	}

	/**
	 * Report that the lock was not acquired. This holds whatever the outcome of the
	 * request, because the request is withdrawn.
	 */
	private static ReplicaUnavailableException unavailable(String lock, VrException cause) {
		ReplicaUnavailableException unavailable = new ReplicaUnavailableException(
				"Lock '%s' was not acquired: %s".formatted(lock, cause.getMessage()));
		unavailable.addSuppressed(cause);
		return unavailable;
	}

	private long left(long end) {
		return end - this.time.monotonicNanos();
	}

	private static void checkInterrupt(String lock) throws InterruptedException {
		if (Thread.interrupted()) {
			throw new InterruptedException("Interrupted while waiting for lock '" + lock + "'");
		}
	}

	private static boolean mayPass(VrException failure) {
		return !(failure instanceof CommandFailedException)
				&& !(failure instanceof CommandRejectedException rejection && !rejection.isRetryable());
	}

	/**
	 * Request a lock and wait for it. The request is withdrawn unless it is granted.
	 * @return {@code GRANTED}, {@code WAITING} if another holder still has the lock, or
	 * {@code NONE} if the request must be repeated
	 */
	private Outcome claim(LocalLockRequest claim, @Nullable Duration own, long end, Deadline deadline)
			throws InterruptedException {
		boolean granted = false;
		try {
			boolean keeps = own == null && this.claims.mayKeep();
			CommandResult<LockResponse> claimed = deadline.execute(this.operations,
					new ClaimLock(claim.id(), claim.lock(), Thread.currentThread().getName(), left(end) > 0, keeps,
							(own != null) ? own.toMillis() : 0));
			LockResponse answer = claimed.value();
			if (answer.isWaiting()) {
				answer = await(claim, answer, claimed.viewstamp().opNumber(), end, deadline);
				// An explicit lease starts now, not when it was requested
				granted = answer.isGranted() && this.claims.granted(claim, answer, false)
						&& (own == null || this.claims.renew(claim, own, deadline));
			}
			else if (answer.isGranted()) {
				granted = this.claims.granted(claim, answer, keeps);
			}
			else {
				this.claims.forget(claim, answer);
			}
			if (!granted) {
				awaitRelease(claim, deadline);
			}
			return granted ? Outcome.GRANTED
					: (answer.isWaiting() || answer.outcome() == Outcome.REFUSED) ? Outcome.WAITING : Outcome.NONE;
		}
		finally {
			if (!granted) {
				this.claims.giveUpLater(claim);
			}
		}
	}

	/**
	 * Withdraw a request and wait for confirmation. Otherwise it could still be granted
	 * and block this thread's next request.
	 */
	private void awaitRelease(LocalLockRequest claim, Deadline deadline) throws InterruptedException {
		try {
			this.claims.giveUp(claim).get(Math.min(ANSWER_NANOS, deadline.remainingNanos()), TimeUnit.NANOSECONDS);
		}
		catch (ExecutionException | TimeoutException ex) {
			logger.debug(
					"The group has not yet confirmed the cancellation of the request for lock '" + claim.lock() + "'",
					ex);
		}
	}

	private LockResponse await(LocalLockRequest claim, LockResponse first, long opNumber, long end, Deadline deadline)
			throws InterruptedException {
		LockResponse latest = first;
		long sureNanos = this.time.monotonicNanos();
		while (latest.isWaiting() && claim.session().isOpen() && this.claims.isRunning()) {
			long left = left(end);
			if (deadline.hasExpired() || (left <= 0 && (latest.outcome() == Outcome.WAITING || left < -ANSWER_NANOS))) {
				return latest;
			}
			long waitNanos = (left > 0) ? Math.min(left, ANSWER_NANOS) : SHORT_NANOS;
			boolean listens = this.claims.news().isListening();
			LockResponse heard = listens ? claim.awaitChange(waitNanos) : null;
			if (heard != null) {
				latest = heard.isWaiting() ? latest : heard;
				continue;
			}
			// The queried replica may be cut off from the group, so read linearizably
			// from time to time
			boolean sure = left(sureNanos + ANSWER_NANOS) <= 0;
			long waitMillis = listens ? 0 : Math.max(1, TimeUnit.NANOSECONDS.toMillis(waitNanos));
			try {
				QueryResult<LockResponse> found = deadline.query(this.operations, new FindClaim(claim.id(), waitMillis),
						sure ? ReadOptions.linearizable() : ReadOptions.stale());
				boolean old = found.opNumber() < opNumber;
				latest = old ? latest : found.value();
				sureNanos = sure ? this.time.monotonicNanos() : old ? sureNanos - ANSWER_NANOS : sureNanos;
			}
			catch (VrException ex) {
				checkInterrupt(claim.lock());
				if (!mayPass(ex)) {
					throw ex;
				}
				logger.debug("Failed to check whether lock '" + claim.lock() + "' is free; the request remains queued",
						ex);
				TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
			}
		}
		return latest.isWaiting() ? LockResponse.of(Outcome.NO_SESSION) : latest;
	}

}
