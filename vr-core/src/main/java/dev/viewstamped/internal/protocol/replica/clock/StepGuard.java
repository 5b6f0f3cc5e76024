package dev.viewstamped.internal.protocol.replica.clock;

import dev.viewstamped.internal.protocol.replica.report.ClockReport;

/**
 * Keeps the group's time from following a large jump (step) of the wall clocks until the
 * jump has lasted some minutes. The group's time never goes backwards, so a brief jump
 * into the future would otherwise expire all data and could not be undone. All times here
 * are offsets from this replica's monotonic clock, so they change only if a clock jumps.
 * <p>
 * Jumps are measured from a baseline, the last offset that was steady for some minutes,
 * so small jumps in quick succession add up. Every replica has its own guard, because any
 * may become the primary. A replica that has just started takes its baseline from others.
 */
public final class StepGuard {

	/** The largest jump of the clocks that the group's time follows at once. */
	private static final long MAX_STEP_NANOS = 3_600_000_000_000L;

	/** Two times that are closer than this count as the same. */
	private static final long TOLERANCE_NANOS = 60_000_000_000L;

	private final long maxIntervalNanos;

	private Source source = Source.NONE;

	/** The baseline from which jumps of the clocks are measured. */
	private long baseNanos;

	/** The latest wall-clock offset that was accepted, and not held back as a jump. */
	private long followedNanos;

	/** The offset of the members' wall-clock time at the latest update. */
	private long clocksNanos;

	/** For how long a majority of the wall clocks has agreed and has not jumped. */
	private long lastedNanos;

	private long updatedNanos;

	/**
	 * Create a guard.
	 * @param maxIntervalNanos the limit on the time counted between two updates, because
	 * a paused replica has not observed the clocks
	 */
	public StepGuard(long maxIntervalNanos) {
		this.maxIntervalNanos = maxIntervalNanos;
	}

	/**
	 * Record the members' current wall-clock time, to detect jumps.
	 * @param clocks that time, as an offset from the monotonic clock
	 * @param agreed whether recent readings of a majority agree on it
	 * @param logged the timestamp of the last log entry, also as an offset
	 */
	public void update(long clocks, boolean agreed, long logged, long nowNanos) {
		if (Math.abs(clocks - this.clocksNanos) > TOLERANCE_NANOS) {
			this.lastedNanos = 0;
		}
		else if (agreed) {
			this.lastedNanos += Math.min(nowNanos - this.updatedNanos, this.maxIntervalNanos);
		}
		this.clocksNanos = clocks;
		this.updatedNanos = nowNanos;
		boolean primaryHasFollowed = step(clocks) > 0 && clocks - logged < TOLERANCE_NANOS;
		if (this.lastedNanos >= ClockReport.STEP_DELAY_NANOS || primaryHasFollowed) {
			restart(clocks, Source.LASTED);
		}
		else if (this.source == Source.NONE && agreed) {
			restart(clocks, Source.FIRST_SEEN);
		}
		else if (step(clocks) == 0) {
			this.followedNanos = clocks;
		}
	}

	/**
	 * Adopt another replica's time as the baseline for detecting clock jumps, if this
	 * replica has no baseline yet. Also adopt it if this replica's initial baseline is
	 * much later, which suggests that this replica started while the clocks were wrong.
	 */
	public void learn(long followed) {
		if (this.source == Source.NONE
				|| (this.source == Source.FIRST_SEEN && this.followedNanos - followed > MAX_STEP_NANOS)) {
			restart(followed, Source.FIRST_SEEN);
		}
	}

	private void restart(long base, Source from) {
		this.source = from;
		this.baseNanos = base;
		this.followedNanos = base;
		this.lastedNanos = 0;
	}

	public boolean hasTime() {
		return this.source != Source.NONE;
	}

	public long followedNanos() {
		return this.followedNanos;
	}

	/**
	 * Return the size of the clock jump that must be ignored for now, or 0 if there is
	 * none. The size is the given wall-clock offset minus the last accepted offset.
	 */
	public long step(long clocks) {
		return (hasTime() && Math.abs(clocks - this.baseNanos) > MAX_STEP_NANOS) ? clocks - this.followedNanos : 0;
	}

	/**
	 * Where the baseline for detecting clock jumps came from: nowhere yet, the first
	 * reading after the start, or a reading that stayed steady for some minutes.
	 */
	private enum Source {

		NONE, FIRST_SEEN, LASTED

	}

}
