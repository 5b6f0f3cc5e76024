package dev.viewstamped.integration;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.function.Supplier;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.scheduling.TaskScheduler;

/**
 * Adapts a replicated lock to Spring Integration's {@link DistributedLock}. The lock is
 * reentrant and owned by a thread. Only the first acquisition requests the lock from the
 * group.
 */
final class ReentrantReplicatedLock implements DistributedLock {

	private static final Duration LONG_WAIT = Duration.ofDays(1);

	private static final int RENEWALS_PER_TTL = 3;

	/** The default time to live of Spring Integration's JDBC registry. */
	private static final Duration MIN_REENTRY_TTL = Duration.ofSeconds(10);

	private final String name;

	private final ReplicatedLocks locks;

	/** The locks that threads hold. Each thread uses only its own entries. */
	private final Map<Owner, Hold> holds;

	private final Supplier<@Nullable TaskScheduler> renewalScheduler;

	ReentrantReplicatedLock(String name, ReplicatedLocks locks, Map<Owner, Hold> holds,
			Supplier<@Nullable TaskScheduler> renewalScheduler) {
		this.renewalScheduler = renewalScheduler;
		this.name = name;
		this.locks = locks;
		this.holds = holds;
	}

	@Override
	public void lock() {
		uninterruptibly(() -> acquire(null, () -> this.locks.lock(this.name)));
	}

	@Override
	public void lock(Duration ttl) {
		boolean acquired = false;
		while (!acquired) {
			acquired = uninterruptibly(() -> tryLock(LONG_WAIT, ttl));
		}
	}

	private static boolean uninterruptibly(Acquisition acquisition) {
		boolean interrupted = false;
		try {
			while (true) {
				try {
					return acquisition.succeeds();
				}
				catch (InterruptedException _) {
					interrupted = true;
				}
			}
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	@Override
	public void lockInterruptibly() throws InterruptedException {
		acquire(null, () -> this.locks.lock(this.name));
	}

	@Override
	public boolean tryLock() {
		return uninterruptibly(() -> tryLock(0, TimeUnit.NANOSECONDS));
	}

	@Override
	public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
		Duration wait = Duration.ofNanos(unit.toNanos(Math.max(time, 0)));
		return acquire(null, () -> this.locks.tryLock(this.name, wait));
	}

	@Override
	public boolean tryLock(Duration waitTime, Duration ttl) throws InterruptedException {
		return acquire(ttl, () -> this.locks.tryLock(this.name, waitTime, ttl));
	}

	private boolean acquire(@Nullable Duration ttl, Request request) throws InterruptedException {
		if (Thread.interrupted()) {
			throw new InterruptedException("Interrupted before acquiring lock '" + UserText.of(this.name) + "'");
		}
		Owner owner = owner();
		Hold hold = this.holds.get(owner);
		if (hold != null) {
			if (!hold.ensureRemaining((ttl != null) ? ttl : hold.reentryTtl())) {
				throw lost("Unlock it as many times as it was locked before you acquire it again");
			}
			this.holds.put(owner, hold.enter(ttl));
			return true;
		}
		HeldLock lock = request.send();
		if (lock != null) {
			this.holds.put(owner, new Hold(lock, ttl, 1, (ttl != null) ? 0 : 1, scheduleRenewal(lock, ttl)));
		}
		return lock != null;
	}

	/**
	 * Return whether a lock has at least as much time left as a renewal would give it,
	 * which is the time to live minus 5 % for clock drift.
	 */
	private static boolean outlasts(HeldLock lock, Duration ttl) {
		return lock.remaining().compareTo(ttl.minus(ttl.dividedBy(20))) >= 0;
	}

	private @Nullable Future<?> scheduleRenewal(HeldLock lock, @Nullable Duration ttl) {
		TaskScheduler scheduler = this.renewalScheduler.get();
		if (scheduler == null || ttl == null) {
			return null;
		}
		Duration period = ttl.dividedBy(RENEWALS_PER_TTL);
		try {
			// If a renewal throws, the scheduler logs the exception and still runs the
			// next one
			return scheduler.scheduleAtFixedRate(() -> {
				if (!outlasts(lock, ttl)) {
					lock.renew(ttl);
				}
			}, period);
		}
		catch (RuntimeException ex) {
			lock.release();
			throw ex;
		}
	}

	@Override
	public void unlock() {
		Hold hold = hold();
		if (hold.count() > 1) {
			this.holds.put(owner(), hold.exit());
			return;
		}
		this.holds.remove(owner());
		Future<?> renewal = hold.renewal();
		if (renewal != null) {
			renewal.cancel(false);
		}
		if (!hold.lock().release()) {
			throw lost("Other processes may have changed the data that it protects");
		}
	}

	private ConcurrentModificationException lost(String consequence) {
		return new ConcurrentModificationException(
				"The lock '" + UserText.of(this.name) + "' was lost before it was unlocked: "
						+ "its lease expired, this process lost contact with the group, or an operator revoked it. "
						+ consequence);
	}

	/**
	 * Renew the lock.
	 * @param ttl the new time to live, measured from now, or {@code null} to reuse the
	 * original one
	 */
	void renew(@Nullable Duration ttl) {
		if (!hold().renew(ttl)) {
			throw new IllegalStateException(
					"Could not renew the lock '" + UserText.of(this.name) + "' because it was lost");
		}
	}

	Hold hold() {
		Hold hold = this.holds.get(owner());
		if (hold == null) {
			throw new IllegalMonitorStateException("Thread " + Thread.currentThread().getName()
					+ " does not own the lock '" + UserText.of(this.name) + "'");
		}
		return hold;
	}

	private Owner owner() {
		return new Owner(Thread.currentThread(), this.name);
	}

	@Override
	public Condition newCondition() {
		throw new UnsupportedOperationException("Distributed locks do not support conditions");
	}

	/**
	 * Two locks are equal if the same registry returned them for the same key.
	 */
	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof ReentrantReplicatedLock lock && this.holds == lock.holds && this.name.equals(lock.name);
	}

	@Override
	public int hashCode() {
		return this.name.hashCode();
	}

	@Override
	public String toString() {
		return "ReentrantReplicatedLock[" + this.name + "]";
	}

	record Owner(Thread thread, String name) {

	}

	/**
	 * A thread's hold on a lock.
	 *
	 * @param ttl the time to live, or {@code null} if the lock lasts as long as the
	 * process
	 * @param count the number of times that the thread has acquired the lock
	 * @param unlimited how many of those, from the first without a time to live on, last
	 * until they are unlocked
	 * @param renewal the task that renews the lock, or {@code null} if there is none
	 */
	record Hold(HeldLock lock, @Nullable Duration ttl, int count, int unlimited, @Nullable Future<?> renewal) {

		Duration reentryTtl() {
			return (this.ttl != null && this.ttl.compareTo(MIN_REENTRY_TTL) > 0) ? this.ttl : MIN_REENTRY_TTL;
		}

		Hold enter(@Nullable Duration innerTtl) {
			return with(this.count + 1, (innerTtl == null || this.unlimited > 0) ? this.unlimited + 1 : 0);
		}

		Hold exit() {
			return with(this.count - 1, Math.max(0, this.unlimited - 1));
		}

		private Hold with(int newCount, int newUnlimited) {
			if ((newUnlimited > 0) != (this.unlimited > 0)) {
				this.lock.setAutoRenewal(newUnlimited > 0);
			}
			return new Hold(this.lock, this.ttl, newCount, newUnlimited, this.renewal);
		}

		/**
		 * Renew the lock for the given time, measured from now.
		 * @return {@code false} if the lock has been lost
		 */
		boolean renew(@Nullable Duration time) {
			if (this.ttl == null) {
				return this.lock.isHeld();
			}
			Duration lease = (time != null) ? time : this.ttl;
			if (this.unlimited > 0 && lease.compareTo(this.lock.remaining()) < 0) {
				return true;
			}
			return this.lock.renew(lease);
		}

		/**
		 * Ensure that the lock lasts for at least the given time. This never shortens it.
		 * @return {@code false} if the lock has been lost
		 */
		boolean ensureRemaining(Duration time) {
			return outlasts(this.lock, time) || renew(time);
		}

	}

	private interface Request {

		@Nullable HeldLock send() throws InterruptedException;

	}

	private interface Acquisition {

		boolean succeeds() throws InterruptedException;

	}

}
