package dev.viewstamped.internal.protocol.replica.core;

import dev.viewstamped.internal.protocol.replica.report.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the disk counts as slow. That status lasts for a while after the last long
 * wait, because a disk that needs seconds for each write would otherwise look healthy
 * whenever a write starts.
 */
final class DiskWatch {

	private static final long MAX_THRESHOLD_NANOS = 1_000_000_000L;

	private static final int LINGER_THRESHOLDS = 3;

	/** At most a view-change timeout, so that the primary knows before it steps down. */
	private final long thresholdNanos;

	private Condition.@Nullable SlowDisk slow;

	private long slowNanos;

	/** When the replica started, or continued after a pause. */
	private long runningSinceNanos;

	DiskWatch(long viewChangeTimeoutNanos, long nowNanos) {
		this.thresholdNanos = Math.min(MAX_THRESHOLD_NANOS, viewChangeTimeoutNanos);
		this.runningSinceNanos = nowNanos;
	}

	/**
	 * Restart the measurement after a process pause, which is not the disk's fault.
	 */
	void onPause(long nowNanos) {
		this.runningSinceNanos = nowNanos;
	}

	/**
	 * Record the current wait for the disk.
	 * @param wholeState whether the disk is writing a complete state
	 */
	void observe(long waitedNanos, boolean wholeState, long nowNanos) {
		long nanos = Math.min(waitedNanos, nowNanos - this.runningSinceNanos);
		if (nanos > this.thresholdNanos) {
			// Round down to a power of two, so that the reported delay rarely changes.
			// Each change produces a log message
			long millis = Long.highestOneBit(nanos / this.thresholdNanos) * this.thresholdNanos / 1_000_000;
			if (this.slow == null || millis > this.slow.millis()) {
				this.slow = new Condition.SlowDisk(millis, wholeState);
			}
			this.slowNanos = nowNanos;
		}
		else if (nowNanos - this.slowNanos > LINGER_THRESHOLDS * this.thresholdNanos) {
			this.slow = null;
		}
	}

	@Nullable Condition condition() {
		return this.slow;
	}

}
