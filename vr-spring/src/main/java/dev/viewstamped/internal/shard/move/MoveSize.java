package dev.viewstamped.internal.shard.move;

import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.shard.transaction.LockResolver;

/**
 * Chooses how many slots a move takes, so that calls wait only briefly for its lock. The
 * first move takes a single slot, and each takes at most twice as many as the one before,
 * because a process that has just started is slow.
 */
final class MoveSize {

	/** Limits the share of all partitions that one move locks while they are small. */
	private static final int MAX_SLOTS = 256;

	/**
	 * Limits the number of moves between groups whose round trips alone take too long.
	 */
	static final int MIN_SLOTS = 16;

	/** A call waits in the queue for a lock of this age, instead of being sent again. */
	static final long TARGET_NANOS = LockResolver.OVERDUE_NANOS;

	private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

	private int slots = 1;

	int slots() {
		return this.slots;
	}

	/**
	 * Adjust to a move that has succeeded.
	 * @param moved the number of its slots
	 * @param lockedNanos how long they were locked
	 */
	void onMoved(int moved, long lockedNanos) {
		long fitting = moved * TARGET_NANOS / Math.max(lockedNanos, MILLISECOND);
		this.slots = (int) Math.min(2L * this.slots, Math.max(MIN_SLOTS, Math.min(MAX_SLOTS, fitting)));
	}

}
