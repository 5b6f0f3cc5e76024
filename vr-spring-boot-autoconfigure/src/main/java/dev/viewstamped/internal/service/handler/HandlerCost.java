package dev.viewstamped.internal.service.handler;

/**
 * Moving estimate of a handler's execution time, which decides whether it runs inline or
 * is handed off to another thread. What is not known yet is taken for slow. A lone slow
 * call is overlooked, since most likely others had the processor meanwhile; the next one
 * counts at once, and quick ones only after a while. Used by several threads, of which
 * one may overwrite what another one has found.
 */
public final class HandlerCost {

	/**
	 * Handing a query over and back was measured, on two busy cores, to take 4 to 11
	 * microseconds each with 64 of them under way, and 45 to 180 for a lone one. A query
	 * that is quicker than this gains nothing by it.
	 */
	static final long SMALL_QUERY_NANOS = 20_000;

	/**
	 * Commands wait for each other anyhow; all else that the loop does can wait this
	 * long.
	 */
	static final long SMALL_COMMAND_NANOS = 1_000_000;

	private static final int UNKNOWN = 10;

	private static final int WEIGHT = 8;

	/** How many calls have to be quick before a slow one is overlooked again. */
	private static final int QUICK_ONES = 32;

	private final long smallNanos;

	private volatile long estimateNanos;

	private volatile int quickOnesLeft;

	HandlerCost(long smallNanos) {
		this.smallNanos = smallNanos;
		this.estimateNanos = UNKNOWN * smallNanos;
	}

	public boolean isSmall() {
		return this.estimateNanos < this.smallNanos;
	}

	/**
	 * A call took so long that it was given up: none is taken for quick any more.
	 */
	public void isNeverSmall() {
		this.estimateNanos = Long.MAX_VALUE;
	}

	public void took(long nanos) {
		if (this.estimateNanos == Long.MAX_VALUE) {
			return;
		}
		boolean quick = nanos < this.smallNanos;
		int left = this.quickOnesLeft;
		if (left > 0 || !quick) {
			this.quickOnesLeft = quick ? left - 1 : QUICK_ONES;
		}
		if (left == 0 && isSmall()) {
			return;
		}
		long estimate = this.estimateNanos;
		this.estimateNanos = Math.max(nanos, estimate - (estimate - nanos) / WEIGHT);
	}

}
