package dev.viewstamped;

import java.time.Duration;

/**
 * Handle to a distributed lock acquired through {@link ReplicatedLocks}, with its lease
 * and fencing token. The lock is held until it is released or lost. It is lost when its
 * lease expires or an operator revokes it. The handle may be used from any thread.
 */
public interface HeldLock extends AutoCloseable {

	/**
	 * Return the name of the lock.
	 * @return the name under which the lock was requested
	 */
	String name();

	/**
	 * Return the fencing token. Send the token with every request to the resource that
	 * the lock protects, and have the resource reject any token lower than the highest it
	 * has seen. A holder that was paused, and does not yet know that it lost the lock,
	 * then cannot change the resource.
	 * <p>
	 * The token is the replicated time of the grant in microseconds since the Unix epoch,
	 * or the previous token plus one if that is greater. Threads of the same process that
	 * hold the lock in succession may receive the same token.
	 * @return a token greater than that of every earlier holder in another process. This
	 * also holds after the group is recreated, unless the previous token is ahead of the
	 * new group's clocks and of the state that it starts with
	 */
	long fencingToken();

	/**
	 * Return whether the lock is still held, according to the local clock. This method
	 * does not contact the group.
	 * @return {@code false} if the lock has been released or lost
	 */
	boolean isHeld();

	/**
	 * Return the minimum time for which the lock remains held if its lease is not renewed
	 * again.
	 * @return the remaining time, or zero if the lock is not held
	 */
	Duration remaining();

	/**
	 * Reset the lease of a lock that was acquired with an explicit lease. The new lease
	 * starts now and may be shorter than the old one. If the old lease has expired, the
	 * lock is reacquired, unless another holder has had it since, the lease expired more
	 * than {@code vr.locks.lease} ago, or a forced recovery has followed the grant.
	 * <p>
	 * This method does not change a lock that was acquired without an explicit lease,
	 * because its process renews it automatically.
	 * @param lease how long the lock is held from now unless it is released earlier, at
	 * least one millisecond
	 * @return {@code false} if the lock has been lost
	 * @throws VrException if the group did not respond. Either the old or the new lease
	 * is then in effect, and {@link #remaining()} reports the shorter of the two
	 */
	boolean renew(Duration lease);

	/**
	 * Set whether an explicit lease is extended by {@code vr.locks.lease} before it ends.
	 * This method does not block. The lock is still lost if this process dies, or cannot
	 * reach the group before the lease ends. It has no effect on a lock without an
	 * explicit lease, which is always extended.
	 * @param enabled whether to extend it in the background from now on
	 */
	void setAutoRenewal(boolean enabled);

	/**
	 * Register a callback to run if the lock is lost before it is released. The callback
	 * runs once, on a dedicated thread. If the lock is already lost, it runs on the
	 * calling thread.
	 * @param action the callback, which should stop the work that the lock protects
	 */
	void onLoss(Runnable action);

	/**
	 * Release the lock. If the group does not respond within one second, this method
	 * returns, and the lock is freed when the release reaches the group or the lease
	 * expires.
	 * @return {@code false} if another holder may have had the lock since it was granted,
	 * or if it was already released
	 */
	boolean release();

	/**
	 * Release the lock after a delay, even if this process terminates in the meantime.
	 * The delay is shortened if the wall clocks of a quorum are set forward.
	 * @param rest how long the lock remains unavailable to others
	 * @return {@code false} if the lock was already lost or released
	 * @throws VrException if the group did not respond. The request is then retried in
	 * the background for as long as this process runs
	 */
	boolean releaseAfter(Duration rest);

	/**
	 * {@link #release() Release} the lock, unless it has already been released or lost.
	 */
	@Override
	default void close() {
		release();
	}

}
