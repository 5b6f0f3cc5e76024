package dev.viewstamped;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Distributed locks granted by the replica group. Each named lock has at most one holder
 * at a time across all processes that use the group, whether or not they run a replica.
 * <p>
 * A lock belongs to the process that acquired it. The process renews a single lease for
 * all its locks in the background. If the process dies, its locks are freed when that
 * lease expires. A connection loss or failover that is shorter than the lease has no
 * effect.
 * <p>
 * A process that is partitioned from the group for longer detects the loss with its own
 * clock, before any other process can acquire the lock. This requires clocks to advance
 * at nearly the same <em>rate</em>, but not to be synchronized. A holder whose wall clock
 * steps ahead loses its lock as if that much time had passed. A paused process cannot
 * detect the loss in time, so a resource that two holders must never write to has to
 * check the {@link HeldLock#fencingToken() fencing token}.
 * <p>
 * Locks are fair: waiting processes acquire a lock in the order of their requests, as do
 * the waiting threads within a process. A process may cache a released lock until another
 * process requests it, so that it can reacquire the lock without contacting the group.
 * <p>
 * Locks are not owned by a thread, so any thread may release them. They are not
 * reentrant: a thread that requests a lock it already holds waits for itself. Do not call
 * these methods from a handler.
 */
public interface ReplicatedLocks {

	/**
	 * The maximum length of a lock name, in characters.
	 */
	int MAX_NAME_LENGTH = 500;

	/**
	 * Acquire a lock, waiting indefinitely until it is available.
	 * @param name the name of the lock, 1 to 500 characters long
	 * @return the lock, which is held until it is closed or lost
	 * @throws InterruptedException if the thread is interrupted on entry or while
	 * waiting; the lock is not acquired
	 * @throws ReplicaUnavailableException if the application is shutting down
	 * @throws CommandRejectedException if another lock would exceed the state quota, or
	 * if too many HTTP requests of this instance wait
	 */
	HeldLock lock(String name) throws InterruptedException;

	/**
	 * Acquire a lock if it becomes available within the given time.
	 * @param name the name of the lock, 1 to 500 characters long
	 * @param wait the maximum time to wait; the call returns at most half a second after
	 * this time, even without a quorum. Zero makes a single attempt, which waits for the
	 * group's response as any command does ({@code vr.timing.request-timeout})
	 * @return the lock, which is held until it is closed or lost, or {@code null} if
	 * another holder has it
	 * @throws InterruptedException if the thread is interrupted on entry or while
	 * waiting; the lock is not acquired
	 * @throws ReplicaUnavailableException if the group did not respond in time; the lock
	 * is not acquired, and no orphaned lock remains
	 * @throws CommandRejectedException if another lock would exceed the state quota, or
	 * if too many HTTP requests of this instance wait
	 */
	@Nullable HeldLock tryLock(String name, Duration wait) throws InterruptedException;

	/**
	 * Acquire a lock with an explicit lease if it becomes available within the given
	 * time. The lease is not renewed automatically, only by {@link HeldLock#renew}, and
	 * it remains in effect if this process terminates.
	 * @param name the name of the lock, 1 to 500 characters long
	 * @param wait the maximum time to wait; the call returns at most half a second after
	 * this time, even without a quorum. Zero makes a single attempt, which waits for the
	 * group's response as any command does ({@code vr.timing.request-timeout})
	 * @param lease how long the lock is held unless it is closed earlier, at least one
	 * millisecond
	 * @return the lock, or {@code null} if another holder has it
	 * @throws InterruptedException if the thread is interrupted on entry or while
	 * waiting; the lock is not acquired
	 * @throws ReplicaUnavailableException if the group did not respond in time; the lock
	 * is not acquired, and the request is withdrawn as soon as the group responds. If the
	 * process terminates before then, the lock may remain taken until its lease expires
	 * @throws CommandRejectedException if another lock would exceed the state quota, or
	 * if too many HTTP requests of this instance wait
	 */
	@Nullable HeldLock tryLock(String name, Duration wait, Duration lease) throws InterruptedException;

}
