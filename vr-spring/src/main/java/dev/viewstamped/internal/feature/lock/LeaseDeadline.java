package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.protocol.replica.port.Time;

/**
 * The period for which the holder may rely on a lock lease, shortened to allow for clock
 * drift. The holder counts from just before it requested the lease and subtracts a
 * margin. The replicas count from when they saw the grant and add a margin. The holder's
 * period therefore ends before the replicas expire the lease, provided that no clock
 * drifts from real time by more than 5%.
 * <p>
 * The monotonic clock may pause while a virtual machine is suspended, and the wall clock
 * may be adjusted, so the clock that shows more elapsed time is used.
 *
 * @param sinceNanos when the lease was requested, by the monotonic clock
 * @param sinceWallNanos when the lease was requested, by the wall clock
 * @param usableNanos how long the holder may rely on the lease
 */
record LeaseDeadline(long sinceNanos, long sinceWallNanos, long usableNanos) {

	private static final int DRIFT_DIVISOR = 20;

	private static final long MAX_NANOS = Long.MAX_VALUE / 2;

	static LeaseDeadline startingNow(Duration lease, Time time) {
		long nanos = lease.toNanos();
		return new LeaseDeadline(time.monotonicNanos(), time.wallClockNanos(), nanos - nanos / DRIFT_DIVISOR);
	}

	/**
	 * Return how long the replicas wait before they expire a lease: its length plus a
	 * margin for clock drift. An excessive length is capped, so that it cannot overflow.
	 */
	static long expiryNanos(long leaseMillis) {
		long nanos = Math.min(TimeUnit.MILLISECONDS.toNanos(leaseMillis), MAX_NANOS);
		return nanos + nanos / DRIFT_DIVISOR;
	}

	/**
	 * Return the lease length that makes the replicas expire the lease after the given
	 * delay. It is used only for a delayed release.
	 */
	static long leaseMillisForDelay(Duration delay) {
		long millis = delay.toMillis();
		return Math.max(1, millis - millis / (DRIFT_DIVISOR + 1));
	}

	long remainingNanos(Time time) {
		long elapsed = Math.max(time.monotonicNanos() - this.sinceNanos, time.wallClockNanos() - this.sinceWallNanos);
		return Math.max(0, this.usableNanos - elapsed);
	}

}
