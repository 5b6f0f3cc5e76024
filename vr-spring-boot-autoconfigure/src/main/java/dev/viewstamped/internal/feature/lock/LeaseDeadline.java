package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.protocol.replica.port.Time;

/**
 * Validity period of a lock lease by its holder's clocks, shortened to allow for drift.
 * It counts from before the lease was asked for, and is shorter than for those who watch
 * it: they count from when they saw the grant, and longer, so it is over before they end
 * the lease, if no clock runs faster or slower than true time by more than a twentieth.
 * <p>
 * The monotonic clock may stand still while a virtual machine is suspended, and the wall
 * clock may be set, so the one counts that shows more time.
 *
 * @param sinceNanos when the lease was asked for, by the monotonic clock
 * @param sinceWallNanos the same by the wall clock
 * @param usableNanos for how long it may be relied on
 */
record LeaseDeadline(long sinceNanos, long sinceWallNanos, long usableNanos) {

	private static final int DRIFT_PART = 20;

	private static final long LONGEST_NANOS = Long.MAX_VALUE / 2;

	/**
	 * The term of a lease that is asked for now.
	 */
	static LeaseDeadline begin(Duration lease, Time time) {
		long nanos = lease.toNanos();
		return new LeaseDeadline(time.monotonicNanos(), time.wallClockNanos(), nanos - nanos / DRIFT_PART);
	}

	/**
	 * For how long others wait before they end a lease. Any length will do: clients
	 * choose it, and each replica has to live with it.
	 */
	static long watchedNanos(long leaseMillis) {
		long nanos = Math.min(TimeUnit.MILLISECONDS.toNanos(leaseMillis), LONGEST_NANOS);
		return nanos + nanos / DRIFT_PART;
	}

	/**
	 * Length of the lease that others end when some time has passed. Nobody relies on it.
	 * @param rest the time
	 */
	static long restMillis(Duration rest) {
		long millis = rest.toMillis();
		return Math.max(1, millis - millis / (DRIFT_PART + 1));
	}

	/**
	 * The time left.
	 * @return nanoseconds, 0 if it is over
	 */
	long remainingNanos(Time time) {
		long elapsed = Math.max(time.monotonicNanos() - this.sinceNanos, time.wallClockNanos() - this.sinceWallNanos);
		return Math.max(0, this.usableNanos - elapsed);
	}

}
