package dev.viewstamped.internal.protocol.replica.clock;

/**
 * Extrapolates the timestamps of the log with this replica's monotonic clock. Timestamps
 * never decrease, so the clocks are of no use while they are behind the log. The time
 * then advances at half speed: entries still expire and timers still fire, and the clocks
 * catch up.
 */
public final class LogTime {

	/** The latest log timestamp that overtook the extrapolated time, or 0 if none. */
	private long timestampNanos;

	/** When {@link #timestampNanos} was first seen, by the monotonic clock. */
	private long seenNanos;

	/** The greatest offset of a timestamp from the monotonic clock. */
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
	 * Return whether a timestamp is recorded, and no view change has discarded its entry.
	 */
	private boolean applies(long lastTimestampNanos) {
		return this.timestampNanos != 0 && this.timestampNanos <= lastTimestampNanos;
	}

	/**
	 * Return the log's timestamp extrapolated at half speed, or 0 if the log is empty.
	 * The group's time is never earlier.
	 */
	public long atHalfSpeed(long lastTimestampNanos, long nowNanos) {
		return applies(lastTimestampNanos) ? this.timestampNanos + (nowNanos - this.seenNanos) / 2 : lastTimestampNanos;
	}

	/**
	 * Return the log's timestamps extrapolated at the full speed of the monotonic clock.
	 */
	public long atFullSpeed(long lastTimestampNanos, long nowNanos) {
		return applies(lastTimestampNanos) ? nowNanos + this.offsetNanos : lastTimestampNanos;
	}

}
