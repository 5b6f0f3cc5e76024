package dev.viewstamped.internal.handler;

import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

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
	static final long FAST_QUERY_NANOS = 20_000;

	/**
	 * A command faster than this may run on the event loop, whose other work can wait.
	 */
	static final long FAST_COMMAND_NANOS = 1_000_000;

	private static final int INITIAL_ESTIMATE_FACTOR = 10;

	private static final int WEIGHT = 8;

	private static final long WARNING_INTERVAL_NANOS = 10_000_000_000L;

	/**
	 * A single slow call is ignored as an outlier, but only if this many fast calls have
	 * happened since the previous slow call.
	 */
	private static final int FAST_CALLS = 32;

	private final long fastNanos;

	private volatile long estimateNanos;

	private volatile int fastCallsLeft;

	private volatile @Nullable Long warnedNanos;

	private final AtomicLong totalNanos = new AtomicLong();

	HandlerCost(long fastNanos) {
		this.fastNanos = fastNanos;
		this.estimateNanos = INITIAL_ESTIMATE_FACTOR * fastNanos;
	}

	/**
	 * Return the total time that this process has spent executing the command.
	 */
	public long totalNanos() {
		return this.totalNanos.get();
	}

	/**
	 * Return whether to log a slow call, which happens at most once in ten seconds.
	 */
	public boolean isWarningDue(long nowNanos) {
		Long warned = this.warnedNanos;
		boolean due = warned == null || nowNanos - warned >= WARNING_INTERVAL_NANOS;
		if (due) {
			this.warnedNanos = nowNanos;
		}
		return due;
	}

	public void addToTotal(long nanos) {
		this.totalNanos.addAndGet(nanos);
	}

	public boolean isFast() {
		return this.estimateNanos < this.fastNanos;
	}

	/**
	 * Mark the handler as permanently slow, because a call timed out.
	 */
	public void markSlow() {
		this.estimateNanos = Long.MAX_VALUE;
	}

	public void record(long nanos) {
		if (this.estimateNanos == Long.MAX_VALUE) {
			return;
		}
		boolean fast = nanos < this.fastNanos;
		int left = this.fastCallsLeft;
		if (left > 0 || !fast) {
			this.fastCallsLeft = fast ? left - 1 : FAST_CALLS;
		}
		if (left == 0 && isFast()) {
			return;
		}
		long estimate = this.estimateNanos;
		this.estimateNanos = Math.max(nanos, estimate - (estimate - nanos) / WEIGHT);
	}

}
