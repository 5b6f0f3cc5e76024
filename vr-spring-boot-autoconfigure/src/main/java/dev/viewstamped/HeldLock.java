package dev.viewstamped;

import java.time.Duration;

/**
 * Handle to an acquired distributed lock, with its lease and fencing number.
 * {@link ReplicatedLocks} grants it. Held until it is released, or lost because its lease
 * ran out or an operator took it away. Any thread may use it.
 */
public interface HeldLock extends AutoCloseable {

	/**
	 * The lock's name.
	 * @return the name that was asked for
	 */
	String name();

	/**
	 * Fencing token: the replicated time of the grant in microseconds of the Unix epoch,
	 * or one more than the previous token if that is greater. Send it along with what the
	 * lock protects, and let the receiver refuse numbers lower than the highest that it
	 * has seen: then a holder that was paused, and does not know yet that it has lost the
	 * lock, changes nothing. Threads of one process that had the lock one after the other
	 * may have the same number.
	 * @return the number, higher than that of every holder in another process before;
	 * also across a new group, unless a majority of its clocks is behind the previous
	 * token
	 */
	long fencingToken();

	/**
	 * Whether the lock is held, by this process's clock. Costs no message.
	 * @return {@code false} once it is released or lost
	 */
	boolean isHeld();

	/**
	 * How long the lock is held at least if nobody renews the lease any more.
	 * @return the time left, zero if the lock is not held
	 */
	Duration remaining();

	/**
	 * Let a lock with a lease of its own last for so long from now on; may be shorter
	 * than before. One whose lease has run out is held again, unless somebody else had it
	 * since, or that was longer ago than {@code vr.locks.lease}. Other locks are renewed
	 * by their process, and stay as they are.
	 * @param lease how long it lasts unless it is released before
	 * @return {@code false} if the lock is lost
	 * @throws VrException if the group did not answer; the lease is the old or the new
	 * one, and {@link #remaining()} the shorter of both
	 */
	boolean renew(Duration lease);

	/**
	 * Say what to do if the lock is lost before it is released. It is called once, on a
	 * thread of its own or, if the lock is lost already, on the calling one.
	 * @param action stops what the lock protects
	 */
	void onLoss(Runnable action);

	/**
	 * Give the lock back. If the group does not answer within a second, it is told later,
	 * or the lease runs out.
	 * @return {@code false} if somebody else may have had the lock since it was granted,
	 * or if it was released before
	 */
	boolean release();

	/**
	 * Release the lock when some time has passed, whatever becomes of this process until
	 * then. A quorum of wall clocks that is set forward shortens that time.
	 * @param rest for how long nobody else gets the lock
	 * @return {@code false} if the lock was lost or released before
	 * @throws VrException if the group did not answer; it is told again in the
	 * background, for as long as this process runs
	 */
	boolean releaseAfter(Duration rest);

	/**
	 * {@link #release() Release} the lock, unless that was done or it is lost.
	 */
	@Override
	default void close() {
		release();
	}

}
