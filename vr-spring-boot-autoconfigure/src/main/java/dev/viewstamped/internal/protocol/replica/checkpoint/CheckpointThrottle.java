package dev.viewstamped.internal.protocol.replica.checkpoint;

/**
 * Adaptive throttle for checkpoints: skips all but every second, fourth, eighth … one
 * that is due, so that they take about a tenth of the time at most. But the longer a
 * replica waits, the more pages are in memory twice, as they are and as they were, and
 * that is bounded.
 */
final class CheckpointThrottle {

	private static final int SHARE = 10;

	/** So that what is halved does not become too expensive at once. */
	private static final int MARGIN = 4;

	private static final int MAX_RANK = 48;

	private static final long UNKNOWN = -1;

	private final long maxNewBytes;

	private int rank;

	private long startedNanos;

	private boolean startedOnce;

	private long intervalNanos = UNKNOWN;

	/**
	 * @param maxNewBytes bytes of pages at most that a checkpoint is to have and the one
	 * before it has not
	 */
	CheckpointThrottle(long maxNewBytes) {
		this.maxNewBytes = maxNewBytes;
	}

	/**
	 * The rank that a checkpoint must have to be taken.
	 */
	int rank() {
		return this.rank;
	}

	/**
	 * One is begun.
	 */
	void started(long nowNanos) {
		this.intervalNanos = this.startedOnce ? nowNanos - this.startedNanos : UNKNOWN;
		this.startedNanos = nowNanos;
		this.startedOnce = true;
	}

	/**
	 * It is complete.
	 * @param newBytes bytes of pages that the one before has not
	 */
	void completed(long nowNanos, long newBytes) {
		long costNanos = nowNanos - this.startedNanos;
		if (this.intervalNanos == UNKNOWN) {
			return;
		}
		if (costNanos > this.intervalNanos / SHARE && newBytes <= this.maxNewBytes / 2) {
			this.rank = Math.min(MAX_RANK, this.rank + 1);
		}
		else if (costNanos <= this.intervalNanos / SHARE / MARGIN || newBytes > this.maxNewBytes) {
			this.rank = Math.max(0, this.rank - 1);
		}
	}

}
