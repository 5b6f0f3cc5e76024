package dev.viewstamped.internal.protocol.replica.clock;

import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import org.jspecify.annotations.Nullable;

/**
 * Selects the most precise reading of another member's wall clock. The uncertainty of a
 * reading is its round-trip time, and grows with its age because clocks drift. A reading
 * from a fast ping is therefore briefly preferred to newer ones from slow pings.
 */
public final class WallClockSamples {

	/** The rates of two clocks are assumed to differ by at most one part in this many. */
	private static final int DRIFT_DIVISOR = 10;

	private static final int MAX_AGE_HEARTBEATS = 3;

	private final ReplicaTiming timing;

	private @Nullable Reading latest;

	private @Nullable Reading best;

	public WallClockSamples(ReplicaTiming timing) {
		this.timing = timing;
	}

	/**
	 * Return for how long a clock reading, or an agreement based on it, may be used.
	 */
	public static long maxAgeNanos(ReplicaTiming timing) {
		return MAX_AGE_HEARTBEATS * timing.heartbeatIntervalNanos();
	}

	/**
	 * Add a reading. If it contradicts the best reading so far, the member's clock has
	 * been set, so the new reading replaces the old one even if it is less precise.
	 * @param offset the offset of the member's wall clock
	 * @param nowNanos the monotonic time
	 */
	public void add(Interval offset, long nowNanos) {
		Interval before = usable(this.best, nowNanos);
		this.latest = new Reading(offset, nowNanos);
		if (before == null || offset.widthNanos() <= before.widthNanos() || !offset.overlaps(before)) {
			this.best = this.latest;
		}
	}

	/**
	 * Return the offset of the member's wall clock, widened for its age.
	 * @return the sample, or {@code null} if no reading is recent and precise enough
	 */
	public @Nullable Interval sample(long nowNanos) {
		Interval sample = usable(this.best, nowNanos);
		return (sample != null) ? sample : usable(this.latest, nowNanos);
	}

	/**
	 * Return the offset in the latest reading, however old or wide it is.
	 * @return the offset, or {@code null} before the first reading
	 */
	public @Nullable Interval latest() {
		return (this.latest != null) ? this.latest.offset() : null;
	}

	private @Nullable Interval usable(@Nullable Reading reading, long nowNanos) {
		if (reading == null || nowNanos - reading.takenNanos() > maxAgeNanos(this.timing)) {
			return null;
		}
		Interval aged = reading.offset().widenedBy((nowNanos - reading.takenNanos()) / DRIFT_DIVISOR);
		return (aged.widthNanos() <= this.timing.viewChangeTimeoutNanos()) ? aged : null;
	}

	private record Reading(Interval offset, long takenNanos) {
	}

}
