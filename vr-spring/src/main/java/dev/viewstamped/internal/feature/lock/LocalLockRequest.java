package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import dev.viewstamped.Command;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LockCommands.ReleaseLock;
import dev.viewstamped.internal.feature.lock.LockCommands.RenewLock;
import dev.viewstamped.internal.handler.execution.ChangeListener.Change;
import dev.viewstamped.internal.protocol.replica.port.Time;
import org.jspecify.annotations.Nullable;

/**
 * Client-side state of one lock request: waiting, held, cached or lost. The request can
 * outlive the {@link GrantedLock} for which it was made, because the process may cache
 * the lock and reuse it for the next acquisition.
 */
final class LocalLockRequest {

	private final LockSession session;

	private final LockRequestId id;

	private final String lock;

	private final Time time;

	private final Semaphore changeSignal = new Semaphore(0);

	/** The latest notification from the change feed that has not been consumed yet. */
	private final AtomicReference<@Nullable Change<LockRequestId, LockRequest>> latest = new AtomicReference<>();

	/** The op-number at which the group last changed this request. */
	private volatile long changed;

	private volatile long fencingToken;

	private volatile long grantOpNumber;

	/**
	 * The deadline of an explicit lease, or {@code null} if the lock lasts as long as the
	 * session.
	 */
	private volatile @Nullable LeaseDeadline leaseDeadline;

	/**
	 * Whether the group asks this process to give up the lock when it is contended.
	 */
	private volatile boolean recallable;

	/** Whether this process has held the lock often enough in a row to cache it. */
	private volatile boolean worthCaching;

	/** The sequence number of the latest renewal of the explicit lease. */
	private long renewals;

	/** The latest automatic renewal of the explicit lease, or {@code null} if off. */
	private @Nullable Future<?> autoRenewal;

	/** Whether the lock is cached and not in use. */
	private final AtomicBoolean free = new AtomicBoolean();

	private final AtomicBoolean restored = new AtomicBoolean();

	private volatile boolean contended;

	private volatile boolean lost;

	private volatile boolean abandoned;

	private volatile boolean releaseInFlight;

	/**
	 * When a delayed release is due, by the monotonic clock, or {@code null} if there is
	 * none.
	 */
	private volatile @Nullable Long releaseAtNanos;

	private volatile @Nullable GrantedLock user;

	/** Whether the lock has been used since {@link #isUnusedFor} last checked. */
	private volatile boolean used;

	/** When {@link #isUnusedFor} last found that the lock had been used. */
	private long usedNanos;

	/**
	 * Create a new lock request.
	 * @param explicitLease the length of an explicit lease, or {@code null} if the lock
	 * lasts as long as the session
	 */
	LocalLockRequest(LockSession session, String lock, @Nullable Duration explicitLease, Time time) {
		this.session = session;
		this.id = session.nextRequestId();
		this.lock = lock;
		this.leaseDeadline = (explicitLease != null) ? LeaseDeadline.startingNow(explicitLease, time) : null;
		this.time = time;
		this.usedNanos = time.monotonicNanos();
	}

	LockRequestId id() {
		return this.id;
	}

	String lock() {
		return this.lock;
	}

	LockSession session() {
		return this.session;
	}

	long fencingToken() {
		return this.fencingToken;
	}

	long grantOpNumber() {
		return this.grantOpNumber;
	}

	/**
	 * Record that the group changed this request. Called on the replica's loop.
	 * @return whether the request was already granted, in which case no thread is waiting
	 * for the notification
	 */
	boolean changed(Change<LockRequestId, LockRequest> change) {
		this.latest.set(change);
		this.changed = change.opNumber();
		wake();
		// The release of an abandoned request may still be queued when a waiter arrives
		return (!this.abandoned || change.after() != null) && isChangedSinceGrant();
	}

	/**
	 * Discard the pending change notification for this request and wake the waiting
	 * thread. The replica has replaced its state, so the notification may be outdated.
	 */
	void onRestored() {
		this.latest.set(null);
		this.restored.set(true);
		wake();
	}

	/** Return whether a notification may have been missed since the last call. */
	boolean takeRestored() {
		return this.restored.getAndSet(false);
	}

	void wake() {
		this.changeSignal.release();
	}

	/**
	 * Wait up to the given time for the group to change this request.
	 * @return the new state of the request, or {@code null} if the caller must query the
	 * group
	 */
	@Nullable LockResponse awaitChange(long nanos) throws InterruptedException {
		if (this.changeSignal.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
			this.changeSignal.drainPermits();
		}
		return pollChange();
	}

	/**
	 * Consume the latest notification from the change feed.
	 * @return the new state of the request, or {@code null} if there has been no
	 * notification since the last call
	 */
	@Nullable LockResponse pollChange() {
		Change<LockRequestId, LockRequest> change = this.latest.getAndSet(null);
		return (change != null) ? LockResponse.of(change.after()) : null;
	}

	/**
	 * Record that the lock was granted.
	 * @param grant the response that granted the lock
	 * @param asRecallable whether the group will notify this process when another one
	 * wants the lock, which allows caching it
	 */
	void granted(LockResponse grant, boolean asRecallable) {
		this.recallable = asRecallable;
		this.worthCaching = grant.worthCaching();
		this.grantOpNumber = grant.grantedAt();
		this.fencingToken = grant.fencingToken();
	}

	/**
	 * Return whether the group changed this request after granting it.
	 */
	boolean isChangedSinceGrant() {
		long granted = this.grantOpNumber;
		return granted != 0 && this.changed > granted;
	}

	boolean hasExplicitLease() {
		return this.leaseDeadline != null;
	}

	synchronized void setAutoRenewal(boolean enabled) {
		this.autoRenewal = (enabled && hasExplicitLease()) ? CompletableFuture.completedFuture(null) : null;
	}

	synchronized void renewIfDue(Duration lease, VrOperations operations) {
		if (this.autoRenewal != null && this.autoRenewal.isDone() && !this.abandoned && isHeld()
				&& remainingNanos() < lease.toNanos() / 4 * 3) {
			LeaseDeadline next = LeaseDeadline.startingNow(lease, this.time);
			long number = nextRenewal();
			this.autoRenewal = operations.submit(new RenewLock(this.id, number, lease.toMillis(), false, false))
				.thenAccept((renewed) -> {
					if (renewed.value()) {
						onRenewed(number, next);
					}
				});
		}
	}

	synchronized long nextRenewal() {
		return ++this.renewals;
	}

	/**
	 * Adopt the deadline of a renewal that the group has confirmed, unless a later
	 * renewal has been sent since.
	 */
	synchronized void onRenewed(long number, LeaseDeadline explicitLease) {
		if (number == this.renewals) {
			this.leaseDeadline = explicitLease;
		}
	}

	/**
	 * Adopt the deadline of a renewal that is about to be sent, if the renewal shortens
	 * the lease. The group may apply it even if no response arrives.
	 */
	synchronized void shorten(LeaseDeadline other) {
		if (other.remainingNanos(this.time) < remainingNanos()) {
			this.leaseDeadline = other;
		}
	}

	/**
	 * Return whether the lock was granted with a lease of its own, and so remains held
	 * when the process's lock session ends.
	 */
	boolean outlastsSession() {
		return this.leaseDeadline != null && this.fencingToken != 0;
	}

	/**
	 * Return the minimum time for which the process holds the lock without further
	 * renewal.
	 * @return the time in nanoseconds, or 0 if the lock is not held
	 */
	long remainingNanos() {
		LeaseDeadline explicitLease = this.leaseDeadline;
		return this.lost ? 0
				: (explicitLease != null) ? explicitLease.remainingNanos(this.time) : this.session.remainingNanos();
	}

	boolean isHeld() {
		return remainingNanos() > 0;
	}

	/**
	 * Record that another request is waiting for the lock.
	 */
	void contended() {
		this.contended = true;
	}

	/**
	 * Return whether releasing the lock may return before the group confirms it. This is
	 * safe for a lock that the group treats as possibly cached: a competing request that
	 * overtakes the release is queued rather than refused.
	 */
	boolean isReleasedWithoutWaiting() {
		return this.recallable && !this.worthCaching && !this.contended;
	}

	boolean isCacheable() {
		return this.recallable && this.worthCaching && !this.contended && isHeld();
	}

	boolean isContended() {
		return this.contended;
	}

	GrantedLock use(GrantedLock next) {
		this.user = next;
		if (!this.used) {
			this.used = true;
		}
		return next;
	}

	void markUnused() {
		this.user = null;
	}

	/**
	 * Make the cached lock available to the next local thread.
	 */
	void free() {
		this.free.set(true);
	}

	boolean tryTake() {
		return this.free.get() && this.free.compareAndSet(true, false);
	}

	/**
	 * Return whether the lock has been unused for the given time. Must be called
	 * periodically, because the time of the last use is only recorded here.
	 */
	boolean isUnusedFor(long nanos) {
		long now = this.time.monotonicNanos();
		if (this.used || this.user != null) {
			this.used = false;
			this.usedNanos = now;
		}
		return now - this.usedNanos > nanos;
	}

	/**
	 * Mark this request as abandoned, just before the release is sent to the group.
	 */
	void abandon() {
		this.releaseInFlight = true;
		this.abandoned = true;
		markUnused();
	}

	void scheduleRelease(Duration delay) {
		this.releaseAtNanos = this.time.monotonicNanos() + delay.toNanos();
	}

	/**
	 * Return the command that releases this request in the group.
	 */
	Command<Boolean> releaseCommand() {
		Long end = this.releaseAtNanos;
		long delayNanos = (end != null) ? end - this.time.monotonicNanos() : 0;
		return (delayNanos > 0) ? new RenewLock(this.id, nextRenewal(),
				LeaseDeadline.leaseMillisForDelay(Duration.ofNanos(delayNanos)), true, false)
				: new ReleaseLock(this.id);
	}

	/**
	 * Return whether shutdown must wait for this request. It must if the lock is in use,
	 * or if the group has yet to confirm a release that is delayed or is for a lock with
	 * its own lease. Ending the lock session takes care of all other releases.
	 */
	boolean isBusy() {
		return (this.user != null && isHeld())
				|| (this.abandoned && (hasExplicitLease() || this.releaseAtNanos != null));
	}

	boolean isAbandoned() {
		return this.abandoned;
	}

	/**
	 * Record that the release may not have reached the group, so that it is retried.
	 */
	void onReleaseFailed() {
		this.releaseInFlight = false;
	}

	boolean needsRelease() {
		return this.abandoned && !this.releaseInFlight;
	}

	/**
	 * Record that the lock has been lost, or may have been.
	 */
	void lost() {
		this.lost = true;
		wake();
		notifyLoss();
	}

	boolean isFinished() {
		return this.lost || this.abandoned;
	}

	/**
	 * Return whether the explicit lease expired while the lock was in use.
	 */
	boolean hasExpiredInUse() {
		return this.leaseDeadline != null && this.user != null && !isHeld();
	}

	void notifyLoss() {
		GrantedLock holder = this.user;
		if (holder != null) {
			holder.lost();
		}
	}

}
