package dev.viewstamped.internal.protocol.replica.checkpoint;

/**
 * Adaptive throttle for checkpoints. It takes only every second, fourth, eighth (and so
 * on) checkpoint that is due, so that checkpointing uses at most about a tenth of the
 * time. The throttling is limited by memory: the longer a replica waits, the more pages
 * it holds in both their old and their new version.
 */
final class CheckpointThrottle {

	private static final int TIME_BUDGET_DIVISOR = 10;

	/**
	 * Hysteresis, so that halving the interval does not immediately exceed the time
	 * budget again.
	 */
	private static final int MARGIN = 4;

	private static final int MAX_RANK = 48;

	private static final long UNKNOWN = -1;

	private final long maxNewBytes;

	private int rank;

	private long startedNanos;

	private boolean startedOnce;

	private long intervalNanos = UNKNOWN;

	/**
	 * Create a throttle.
	 * @param maxNewBytes the maximum size of the pages that a checkpoint does not share
	 * with the previous one
	 */
	CheckpointThrottle(long maxNewBytes) {
		this.maxNewBytes = maxNewBytes;
	}

	/**
	 * Return the minimum rank of a checkpoint that is taken.
	 */
	int rank() {
		return this.rank;
	}

	/**
	 * Record the start of a checkpoint.
	 */
	void started(long nowNanos) {
		this.intervalNanos = this.startedOnce ? nowNanos - this.startedNanos : UNKNOWN;
		this.startedNanos = nowNanos;
		this.startedOnce = true;
	}

	/**
	 * Record the completion of a checkpoint and adjust the rank.
	 * @param newBytes the size of the pages that it does not share with the previous
	 * checkpoint
	 */
	void completed(long nowNanos, long newBytes) {
		long costNanos = nowNanos - this.startedNanos;
		if (this.intervalNanos == UNKNOWN) {
			return;
		}
		if (costNanos > this.intervalNanos / TIME_BUDGET_DIVISOR && newBytes <= this.maxNewBytes / 2) {
			this.rank = Math.min(MAX_RANK, this.rank + 1);
		}
		else if (costNanos <= this.intervalNanos / TIME_BUDGET_DIVISOR / MARGIN || newBytes > this.maxNewBytes) {
			this.rank = Math.max(0, this.rank - 1);
		}
	}

}
