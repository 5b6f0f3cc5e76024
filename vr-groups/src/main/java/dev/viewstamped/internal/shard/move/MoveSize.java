package dev.viewstamped.internal.shard.move;

import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.shard.transaction.LockResolver;

/**
 * Chooses how many slots a move takes, so that calls wait only briefly for its lock. The
 * first move takes a single slot, because a process that has just started is slow. Each
 * later move takes at most twice as many as the one before.
 */
final class MoveSize {

	/** The most slots in one move, so that it never locks a large share of partitions. */
	private static final int MAX_SLOTS = 256;

	/**
	 * The number of slots below which slow moves do not shrink the next one, so that a
	 * slow network does not cause many tiny moves.
	 */
	static final int MIN_SLOTS = 16;

	/** How long a move should hold its lock at most. Calls can queue for that long. */
	static final long TARGET_NANOS = LockResolver.OVERDUE_NANOS;

	private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

	private int slots = 1;

	int slots() {
		return this.slots;
	}

	/**
	 * Adjust the size of the next move after a move has succeeded.
	 * @param moved the number of its slots
	 * @param lockedNanos how long they were locked
	 */
	void onMoved(int moved, long lockedNanos) {
		long fitting = moved * TARGET_NANOS / Math.max(lockedNanos, MILLISECOND);
		this.slots = (int) Math.min(2L * this.slots, Math.clamp(fitting, MIN_SLOTS, MAX_SLOTS));
	}

}
