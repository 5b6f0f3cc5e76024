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
	void awaitLooks(String name, long fencingNumber) {
		Awaitility.await().pollInterval(Duration.ofMillis(5)).until(() -> {
			synchronized (this) {
				MemoryLock lock = this.held.get(name);
				return this.grants > fencingNumber || (this.grants == fencingNumber && lock != null && lock.looks > 2);
			}
		});
	}

	/**
	 * Force the release of a lock, as an operator can.
	 */
	public void takeAway(String name) {
		Runnable action;
		synchronized (this) {
			MemoryLock lock = Objects.requireNonNull(this.held.remove(name));
			lock.over = true;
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

		private final long fencingNumber;

		private volatile boolean over;

		private volatile int looks;

		private Runnable onLoss = () -> {
		};

		private MemoryLock(String name, long fencingNumber) {
			this.name = name;
			this.fencingNumber = fencingNumber;
		}

		@Override
		public String name() {
			return this.name;
		}

		@Override
		public long fencingToken() {
			return this.fencingNumber;
		}

		@Override
		public boolean isHeld() {
			return !this.over;
		}

		@Override
		public Duration remaining() {
			this.looks++;
			return this.over ? Duration.ZERO : MemoryLocks.this.remaining;
		}

		@Override
		public boolean renew(Duration lease) {
			return isHeld();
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
				this.over = true;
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
