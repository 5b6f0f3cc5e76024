package dev.viewstamped.internal.feature.leader;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * In-memory {@link ReplicatedLocks} for tests that control lease expiry manually.
 */
public final class MemoryLocks implements ReplicatedLocks {

	static final Duration LEASE = Duration.ofSeconds(8);

	private final Map<String, MemoryLock> held = new HashMap<>();

	private long grants;

	/** The remaining lease time, shared by all locks. */
	private volatile Duration remaining = LEASE;

	@Override
	public HeldLock lock(String name) throws InterruptedException {
		HeldLock lock = null;
		while (lock == null) {
			lock = tryLock(name, Duration.ofMinutes(1));
		}
		return lock;
	}

	@Override
	public synchronized @Nullable HeldLock tryLock(String name, Duration wait) throws InterruptedException {
		long end = System.nanoTime() + wait.toNanos();
		for (long left = wait.toMillis(); this.held.containsKey(name); left = (end - System.nanoTime()) / 1_000_000) {
			if (left <= 0) {
				return null;
			}
			wait(left);
		}
		MemoryLock lock = new MemoryLock(name, ++this.grants);
		this.held.put(name, lock);
		return lock;
	}

	@Override
	public @Nullable HeldLock tryLock(String name, Duration wait, Duration lease) throws InterruptedException {
		return tryLock(name, wait);
	}

	/**
	 * Make the lease appear about to expire, as if it could not be renewed.
	 */
	void cutOff() {
		this.remaining = Duration.ofMillis(1);
	}

	/**
	 * Resume renewing the lease.
	 */
	void connect() {
		this.remaining = LEASE;
	}

	/**
	 * Wait until the holder of the given token has checked its lease several times, or a
	 * later token has been granted.
	 */
	void awaitLeaseChecks(String name, long fencingToken) {
		Awaitility.await().pollInterval(Duration.ofMillis(5)).until(() -> {
			synchronized (this) {
				MemoryLock lock = this.held.get(name);
				return this.grants > fencingToken
						|| (this.grants == fencingToken && lock != null && lock.leaseChecks > 2);
			}
		});
	}

	/**
	 * Force the release of a lock, as an operator can.
	 */
	public void forceRelease(String name) {
		Runnable action;
		synchronized (this) {
			MemoryLock lock = Objects.requireNonNull(this.held.remove(name));
			lock.released = true;
			action = lock.onLoss;
			notifyAll();
		}
		action.run();
	}

	public synchronized boolean isFree(String name) {
		return !this.held.containsKey(name);
	}

	private final class MemoryLock implements HeldLock {

		private final String name;

		private final long fencingToken;

		private volatile boolean released;

		private volatile int leaseChecks;

		private Runnable onLoss = () -> {
		};

		private MemoryLock(String name, long fencingToken) {
			this.name = name;
			this.fencingToken = fencingToken;
		}

		@Override
		public String name() {
			return this.name;
		}

		@Override
		public long fencingToken() {
			return this.fencingToken;
		}

		@Override
		public boolean isHeld() {
			return !this.released;
		}

		@Override
		public Duration remaining() {
			this.leaseChecks++;
			return this.released ? Duration.ZERO : MemoryLocks.this.remaining;
		}

		@Override
		public boolean renew(Duration lease) {
			return isHeld();
		}

		@Override
		public void setAutoRenewal(boolean enabled) {
			throw new UnsupportedOperationException();
		}

		@Override
		public void onLoss(Runnable action) {
			synchronized (MemoryLocks.this) {
				this.onLoss = action;
			}
		}

		@Override
		public boolean release() {
			synchronized (MemoryLocks.this) {
				this.released = true;
				MemoryLocks.this.notifyAll();
				return MemoryLocks.this.held.remove(this.name, this);
			}
		}

		@Override
		public boolean releaseAfter(Duration rest) {
			throw new UnsupportedOperationException();
		}

	}

}
