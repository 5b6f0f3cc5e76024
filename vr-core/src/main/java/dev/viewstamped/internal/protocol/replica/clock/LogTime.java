package dev.viewstamped.internal.protocol.replica.clock;

/**
 * Extrapolates the log's latest timestamp with this replica's monotonic clock. Timestamps
 * must never decrease, so wall clocks that are behind the log cannot supply them. The
 * group's time then advances at half speed, so that map entries still expire and timers
 * still fire while the wall clocks catch up.
 */
public final class LogTime {

	/** The log timestamp from which the time is extrapolated, or 0 if there is none. */
	private long timestampNanos;

	/** When {@link #timestampNanos} was first seen, by the monotonic clock. */
	private long seenNanos;

	/** The greatest value seen of a log timestamp minus the monotonic time. */
	private long offsetNanos;

	/**
	 * Record the timestamp of the last log entry.
	 */
	public void update(long lastTimestampNanos, long nowNanos) {
		boolean applies = applies(lastTimestampNanos);
		if (!applies || lastTimestampNanos > atHalfSpeed(lastTimestampNanos, nowNanos)) {
			long offset = lastTimestampNanos - nowNanos;
			this.offsetNanos = applies ? Math.max(this.offsetNanos, offset) : offset;
			this.timestampNanos = lastTimestampNanos;
			this.seenNanos = nowNanos;
		}
	}

	/**
	 * Return whether the recorded timestamp is usable. It is not if the log now ends with
	 * an earlier one, which happens when a view change discards entries.
	 */
	private boolean applies(long lastTimestampNanos) {
		return this.timestampNanos != 0 && this.timestampNanos <= lastTimestampNanos;
	}

	/**
	 * Return the log's latest timestamp plus half of the time elapsed since, or 0 if the
	 * log is empty. This is a lower bound on the group's time.
	 */
	public long atHalfSpeed(long lastTimestampNanos, long nowNanos) {
		return applies(lastTimestampNanos) ? this.timestampNanos + (nowNanos - this.seenNanos) / 2 : lastTimestampNanos;
	}

	/**
	 * Estimate the current time from the log: a timestamp plus all time elapsed since.
	 */
	public long atFullSpeed(long lastTimestampNanos, long nowNanos) {
		return applies(lastTimestampNanos) ? nowNanos + this.offsetNanos : lastTimestampNanos;
	}

}
