package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import dev.viewstamped.Command;
import dev.viewstamped.internal.feature.lock.LockCommands.ReleaseLock;
import dev.viewstamped.internal.feature.lock.LockCommands.RenewLock;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.service.execution.ChangeListener.Change;
import org.jspecify.annotations.Nullable;

/**
 * Client-side state of one lock request (a claim): waiting, held, cached or lost. It
 * waits for the lock, has it, and may outlast the {@link GrantedLock} that it was made
 * for: kept by the process, it serves the next one.
 */
final class LocalLockRequest {

	private final LockSession session;

	private final LockRequestId id;

	private final String lock;

	private final Time time;

	private final Semaphore news = new Semaphore(0);

	/** What the change feed has told last, until somebody acts on it. */
	private final AtomicReference<@Nullable Change<LockRequestId, LockRequest>> latest = new AtomicReference<>();

	/** Op-number of that. */
	private volatile long changed;

	private volatile long fencingToken;

	private volatile long grantOpNumber;

	/** Of a lease of its own; {@code null} while it lasts as long as the session. */
	private volatile @Nullable LeaseDeadline term;

	/** Whether the process may keep the lock until others want it. */
	private volatile boolean keepable;

	/** Number of the latest renewal of its own lease. */
	private long renewals;

	/** Whether the process has the lock, and nobody uses it. */
	private final AtomicBoolean free = new AtomicBoolean();

	private volatile boolean wanted;

	private volatile boolean lost;

	private volatile boolean givenUp;

	private volatile boolean telling;

	/** When it is to be free, by the monotonic clock, if it was released for later. */
	private volatile @Nullable Long freeNanos;

	private volatile @Nullable GrantedLock user;

	/** Whether somebody has used it since the latest round of maintenance. */
	private volatile boolean used;

	/** The latest round of maintenance that knew of a use. */
	private long usedNanos;

	/**
	 * Make a claim.
	 * @param own length of a lease of its own; {@code null} if it lasts as long as the
	 * session
	 */
	LocalLockRequest(LockSession session, String lock, @Nullable Duration own, Time time) {
		this.session = session;
		this.id = session.nextClaim();
		this.lock = lock;
		this.term = (own != null) ? LeaseDeadline.begin(own, time) : null;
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
	 * The group has changed the claim. Called on the replica's loop.
	 * @return whether it has the lock already, so that nobody waits for the news
	 */
	boolean changed(Change<LockRequestId, LockRequest> change) {
		this.latest.set(change);
		this.changed = change.opNumber();
		wake();
		return !this.givenUp && isChangedSinceGrant();
	}

	/**
	 * The group may have changed the claim, so that what was heard of it may be old.
	 */
	void restored() {
		this.latest.set(null);
		wake();
	}

	/**
	 * Let whoever waits for the lock see how it is.
	 */
	void wake() {
		this.news.release();
	}

	/**
	 * Wait until the group has changed the claim, but no longer than given.
	 * @return what the claim is then; {@code null} if the group has to be asked
	 */
	@Nullable LockResponse awaitChange(long nanos) throws InterruptedException {
		if (this.news.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
			this.news.drainPermits();
		}
		return heard();
	}

	/**
	 * What the change feed has told of the claim since this was asked last.
	 * @return {@code null} if it has told nothing
	 */
	@Nullable LockResponse heard() {
		Change<LockRequestId, LockRequest> change = this.latest.getAndSet(null);
		return (change != null) ? LockResponse.of(change.after()) : null;
	}

	/**
	 * The claim has its lock.
	 * @param grant the answer that granted it
	 * @param keep whether the process may keep the lock until others want it
	 */
	void granted(LockResponse grant, boolean keep) {
		this.keepable = keep;
		this.grantOpNumber = grant.grantOpNumber();
		this.fencingToken = grant.fencingNumber();
	}

	/**
	 * Whether the group has changed the claim after it had the lock.
	 */
	boolean isChangedSinceGrant() {
		long granted = this.grantOpNumber;
		return granted != 0 && this.changed > granted;
	}

	boolean hasOwnLease() {
		return this.term != null;
	}

	synchronized long nextRenewal() {
		return ++this.renewals;
	}

	/**
	 * The group has renewed the claim's own lease, and takes no earlier renewal any more.
	 */
	synchronized void renewed(long number, LeaseDeadline own) {
		if (number == this.renewals) {
			this.term = own;
		}
	}

	/**
	 * The claim's own lease may be another one by now.
	 */
	synchronized void shorten(LeaseDeadline other) {
		if (other.remainingNanos(this.time) < remainingNanos()) {
			this.term = other;
		}
	}

	/**
	 * Whether it has the lock by a lease of its own.
	 */
	boolean outlastsSession() {
		return this.term != null && this.fencingToken != 0;
	}

	/**
	 * How long the process has the lock at least if nothing is renewed any more.
	 * @return nanoseconds, 0 if it has not
	 */
	long remainingNanos() {
		LeaseDeadline own = this.term;
		return this.lost ? 0 : (own != null) ? own.remainingNanos(this.time) : this.session.remainingNanos();
	}

	boolean isHeld() {
		return remainingNanos() > 0;
	}

	/**
	 * Others want the lock.
	 */
	void wanted() {
		this.wanted = true;
	}

	boolean isKeepable() {
		return this.keepable && !this.wanted && isHeld();
	}

	boolean isWanted() {
		return this.wanted;
	}

	GrantedLock use(GrantedLock next) {
		this.user = next;
		if (!this.used) {
			this.used = true;
		}
		return next;
	}

	/**
	 * Nobody uses the lock any more.
	 */
	void unused() {
		this.user = null;
	}

	/**
	 * Leave the lock to whoever takes it next.
	 */
	void free() {
		this.free.set(true);
	}

	/**
	 * Take the lock if it is free.
	 * @return whether it was
	 */
	boolean takeFree() {
		return this.free.get() && this.free.compareAndSet(true, false);
	}

	/**
	 * Whether nobody has used it for some time. To be asked in each round of maintenance.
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
	 * The process gives the claim up, and is about to tell the group.
	 */
	void giveUp() {
		this.telling = true;
		this.givenUp = true;
		unused();
	}

	/**
	 * The lock is to be free when some time has passed.
	 */
	void freeAfter(Duration rest) {
		this.freeNanos = this.time.monotonicNanos() + rest.toNanos();
	}

	/**
	 * The command that tells the group that the claim is given up.
	 */
	Command<Boolean> releaseCommand() {
		Long end = this.freeNanos;
		long restNanos = (end != null) ? end - this.time.monotonicNanos() : 0;
		return (restNanos > 0)
				? new RenewLock(this.id, nextRenewal(), LeaseDeadline.restMillis(Duration.ofNanos(restNanos)), true)
				: new ReleaseLock(this.id);
	}

	/**
	 * Whether somebody uses the lock, or the group is yet to hear of a release that the
	 * end of the session does not bring about.
	 */
	boolean isBusy() {
		return (this.user != null && isHeld()) || (this.givenUp && (hasOwnLease() || this.freeNanos != null));
	}

	boolean isGivenUp() {
		return this.givenUp;
	}

	/**
	 * The group may not know that the claim was given up.
	 */
	void notReleased() {
		this.telling = false;
	}

	boolean isToBeReleased() {
		return this.givenUp && !this.telling;
	}

	/**
	 * The lock is somebody else's, or may be.
	 */
	void lost() {
		this.lost = true;
		wake();
		tellLoss();
	}

	/**
	 * Whether the process has and wants the lock no more.
	 */
	boolean isOver() {
		return this.lost || this.givenUp;
	}

	/**
	 * Whether the lock was used for longer than its own lease.
	 */
	boolean hasRunOut() {
		return this.term != null && this.user != null && !isHeld();
	}

	void tellLoss() {
		GrantedLock holder = this.user;
		if (holder != null) {
			holder.lost();
		}
	}

}
