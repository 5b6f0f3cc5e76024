package dev.viewstamped.internal.service.handler;

/**
 * Moving estimate of a handler's execution time, which determines whether the handler
 * runs inline or on another thread. A handler is treated as slow until it has been
 * measured. A single slow call is ignored, because the thread was probably descheduled. A
 * second slow call raises the estimate immediately, whereas fast calls lower it only
 * gradually. Concurrent updates may overwrite each other.
 */
public final class HandlerCost {

	/**
	 * A query that is faster than this gains nothing from running on another thread. On
	 * two busy cores, the round trip to that thread was measured at 4 to 11 microseconds
	 * per query with 64 queries in flight, and at 45 to 180 microseconds for a single
	 * query.
	 */
	static final long SMALL_QUERY_NANOS = 20_000;

	/**
	 * Commands run sequentially anyway, and the loop's other work can wait this long.
	 */
	static final long SMALL_COMMAND_NANOS = 1_000_000;

	private static final int UNKNOWN = 10;

	private static final int WEIGHT = 8;

	/** The number of fast calls required before another slow call is ignored. */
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
	 * Mark the handler as permanently slow, because a call timed out.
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
