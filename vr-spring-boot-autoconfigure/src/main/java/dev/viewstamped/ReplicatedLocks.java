package dev.viewstamped;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Distributed locks that the replica group grants: each name is held by one holder at a
 * time, in all processes that use the group, with or without a replica of their own.
 * <p>
 * Locks belong to the process that took them, which renews its lease on all of them in
 * the background: its death frees them when that has run out, and links or a primary that
 * are gone for less do not matter. A process that is cut off for longer finds out by its
 * own clock, before anybody else can have the lock, as long as clocks <em>run</em> at
 * nearly the same rate; what they show does not matter. A process that is paused cannot
 * find out in time, so whatever must never be written by two holders has to check
 * {@link HeldLock#fencingToken()}.
 * <p>
 * Processes that wait for a lock get it in the order in which they asked, and so do the
 * threads of each. A process may keep a lock that was closed until another one asks for
 * it, so taking it again costs no message.
 * <p>
 * Locks belong to no thread: any may close them, and who asks for a lock that it holds
 * waits for itself. Not to be called in a handler.
 */
public interface ReplicatedLocks {

	/**
	 * The maximum number of characters in the name of a lock.
	 */
	int MAX_NAME_LENGTH = 500;

	/**
	 * Take a lock, and wait as long as it takes.
	 * @param name the lock's name, at most 500 characters
	 * @return the lock, held until it is closed or lost
	 * @throws InterruptedException if the thread is interrupted on entry or while
	 * waiting; it has no lock then
	 * @throws ReplicaUnavailableException if the application is shutting down
	 * @throws CommandRejectedException if the state quota has no room for another lock
	 */
	HeldLock lock(String name) throws InterruptedException;

	/**
	 * Take a lock if it is free in time.
	 * @param name the lock's name, at most 500 characters
	 * @param wait how long to wait; the call returns at most half a second later, even
	 * without a quorum. Zero makes a single attempt, which waits for the group's response
	 * as any command does ({@code vr.timing.request-timeout})
	 * @return the lock, held until it is closed or lost; {@code null} if others have it
	 * @throws InterruptedException if the thread is interrupted on entry or while
	 * waiting; it has no lock then
	 * @throws ReplicaUnavailableException if the group did not answer in time; the thread
	 * has no lock then, and none is left behind
	 * @throws CommandRejectedException if the state quota has no room for another lock
	 */
	@Nullable HeldLock tryLock(String name, Duration wait) throws InterruptedException;

	/**
	 * Take a lock that ends by itself, if it is free in time. It has a lease of its own,
	 * which nobody renews but {@link HeldLock#renew}, and which outlasts the process.
	 * @param name the lock's name, at most 500 characters
	 * @param wait how long to wait; the call returns at most half a second later, even
	 * without a quorum. Zero makes a single attempt, which waits for the group's response
	 * as any command does ({@code vr.timing.request-timeout})
	 * @param lease how long the lock lasts unless it is closed before
	 * @return the lock; {@code null} if others have it
	 * @throws InterruptedException if the thread is interrupted on entry or while
	 * waiting; it has no lock then
	 * @throws ReplicaUnavailableException if the group did not answer in time; the thread
	 * has no lock then, and the request is withdrawn as soon as the group responds. If
	 * the process ends before that, the lock may remain for the length of its lease
	 * @throws CommandRejectedException if the state quota has no room for another lock
	 */
	@Nullable HeldLock tryLock(String name, Duration wait, Duration lease) throws InterruptedException;

}
