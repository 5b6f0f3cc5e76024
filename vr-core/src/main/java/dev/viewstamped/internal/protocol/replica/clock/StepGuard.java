package dev.viewstamped.internal.protocol.replica.clock;

import dev.viewstamped.internal.protocol.replica.port.ClockReport;

/**
 * Holds back a large jump (step) of the wall clocks until it has lasted some minutes. The
 * group's time never goes backwards, so a majority of the clocks that is wrong for a
 * second would otherwise expire everything and leave the time in the future. All times
 * are offsets from this replica's monotonic clock, so a step is a change of the offset.
 * <p>
 * A step is measured from the last time that has lasted, so small steps in quick
 * succession add up. Every replica has its own guard, and so knows of the step when it
 * becomes the primary. A replica that has just started adopts the time that the others
 * follow.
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

	/** The latest time of the clocks that was accepted, and not held back as a jump. */
	private long followedNanos;

	/** The time of the clocks at the latest update. */
	private long clocksNanos;

	/** For how long a majority has agreed on {@link #clocksNanos} without a jump. */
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
	 * Record the time of the clocks.
	 * @param clocks the time of the clocks
	 * @param agreed whether recent readings of a majority agree on it
	 * @param logged the timestamp of the last log entry
	 * @param nowNanos the monotonic time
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
	 * Record the time that another replica follows. It becomes the baseline if there is
	 * none, or if it is much earlier than an unconfirmed one: this replica may have
	 * started during a clock jump. A needless wait ends, but a jump cannot be undone.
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

	/**
	 * Return whether this guard has a baseline from which to measure clock jumps.
	 */
	public boolean hasTime() {
		return this.source != Source.NONE;
	}

	public long followedNanos() {
		return this.followedNanos;
	}

	/**
	 * Return the jump that is held back if the clocks show the given time.
	 * @return how far that time is ahead of the followed one, or 0 if it may be followed
	 */
	public long step(long clocks) {
		return (hasTime() && Math.abs(clocks - this.baseNanos) > MAX_STEP_NANOS) ? clocks - this.followedNanos : 0;
	}

	/**
	 * The origin of the baseline: none yet, the first time seen, or a time that lasted.
	 */
	private enum Source {

		NONE, FIRST_SEEN, LASTED

	}

}
