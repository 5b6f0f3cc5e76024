package dev.viewstamped.internal.shard.member;

import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.internal.map.key.Partition;

/**
 * Counts the local replica's transactions and slot moves. The counters increase only
 * while it is the primary. May be read on any thread.
 */
public final class ShardStatistics {

	public final AtomicLong committed = new AtomicLong();

	public final AtomicLong unchanged = new AtomicLong();

	public final AtomicLong aborted = new AtomicLong();

	public final AtomicLong fetches = new AtomicLong();

	public final AtomicLong waits = new AtomicLong();

	public final AtomicLong movedSlots = new AtomicLong();

	public volatile int ownedSlots = Partition.SLOTS;

	public volatile long oldestLockNanos;

	/**
	 * Return the number of transactions that have committed changes in another group.
	 */
	public long committed() {
		return this.committed.get();
	}

	/**
	 * Return the number of transactions whose handler has run, but changed nothing in
	 * another group, because it only read there or failed.
	 */
	public long unchanged() {
		return this.unchanged.get();
	}

	/**
	 * Return the number of transaction attempts that ended before their handler ran.
	 */
	public long aborted() {
		return this.aborted.get();
	}

	/**
	 * Return how often a handler has had to fetch locked entries from another group.
	 */
	public long fetches() {
		return this.fetches.get();
	}

	public long waits() {
		return this.waits.get();
	}

	public long movedSlots() {
		return this.movedSlots.get();
	}

	public int ownedSlots() {
		return this.ownedSlots;
	}

	/**
	 * Return for how long this replica has seen the oldest lock of its group.
	 * @return the time in nanoseconds, or 0 if there is no lock
	 */
	public long oldestLockNanos() {
		return this.oldestLockNanos;
	}

}
