package dev.viewstamped.internal.protocol.replica.core;

/**
 * Decides when this process counts as slow, from the times in which its event loop did
 * not run. Stalls fill a bucket that leaks while the loop runs. The process is slow once
 * the bucket is full, which happens if stalls take more than a fifth of the time.
 */
public final class StallWatch {

	private static final long SECOND_NANOS = 1_000_000_000L;

	/** The shortest delay that is a stall. Shorter ones are normal under load. */
	public static final long MIN_STALL_NANOS = 50_000_000;

	/** Longer stalls count as this long, so that one pause cannot mark a process slow. */
	private static final long MAX_STALL_NANOS = SECOND_NANOS;

	private static final int WEIGHT = 4;

	/** The size of the bucket, and so the longest time for which a stall counts. */
	public static final long SLOW_NANOS = 8 * SECOND_NANOS;

	private long levelNanos;

	private long stalledNanos;

	/** Whether the accumulated stall time has hit its limit since it was last zero. */
	private boolean slow;

	/**
	 * Record a stall that has just ended.
	 */
	public void record(long nanos, long now) {
		long before = levelNanos(now - nanos);
		this.levelNanos = Math.min(SLOW_NANOS, before + WEIGHT * Math.min(nanos, MAX_STALL_NANOS));
		this.slow = (this.slow && before > 0) || this.levelNanos == SLOW_NANOS;
		this.stalledNanos = now;
	}

	private long levelNanos(long now) {
		return Math.max(0, this.levelNanos - Math.max(0, now - this.stalledNanos));
	}

	public boolean isSlow(long now) {
		return this.slow && levelNanos(now) > 0;
	}

	/** Return whether the process is slow, and has not begun to recover. */
	public boolean isStillSlow(long now) {
		return this.slow && levelNanos(now) > SLOW_NANOS - SECOND_NANOS;
	}

	/**
	 * Return whether the process has stalled so much that it should not take over from a
	 * slow primary.
	 */
	boolean isStalling(long now) {
		return levelNanos(now) > SECOND_NANOS;
	}

}
