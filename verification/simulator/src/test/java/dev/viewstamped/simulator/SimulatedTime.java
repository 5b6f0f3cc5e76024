package dev.viewstamped.simulator;

import dev.viewstamped.internal.protocol.replica.port.Time;

/**
 * The true time of a run, which no replica can observe, and the clocks that replicas do
 * observe.
 */
public final class SimulatedTime {

	private static final long NEVER = Long.MIN_VALUE;

	private static final long WALL_CLOCK_START_NANOS = 1_700_000_000_000_000_000L;

	private static final long MILLION = 1_000_000;

	private long nowNanos;

	/**
	 * Return the true time since the start of the run.
	 * @return the time in nanoseconds
	 */
	public long nowNanos() {
		return this.nowNanos;
	}

	void advanceTo(long timeNanos) {
		if (timeNanos < this.nowNanos) {
			throw new IllegalArgumentException("Time cannot move backwards from " + this.nowNanos + " to " + timeNanos);
		}
		this.nowNanos = timeNanos;
	}

	/**
	 * Return the time that an accurate wall clock would show.
	 * @return nanoseconds since the Unix epoch
	 */
	public long wallClockNanos() {
		return WALL_CLOCK_START_NANOS + this.nowNanos;
	}

	/**
	 * Create the clocks of a machine.
	 * @param monotonicOriginNanos the value of the monotonic clock at the start of the
	 * run
	 * @param wallSkewNanos how far the wall clock is ahead at the start of the run
	 * @param driftPartsPerMillion how much faster than true time both clocks run
	 */
	public Clock clock(long monotonicOriginNanos, long wallSkewNanos, long driftPartsPerMillion) {
		return new Clock(monotonicOriginNanos, wallSkewNanos, driftPartsPerMillion);
	}

	/**
	 * The clocks of one machine. Both keep running while its processes are paused or
	 * dead. While the machine is suspended, only the wall clock runs.
	 */
	public final class Clock implements Time {

		private final long monotonicOriginNanos;

		private long driftPartsPerMillion;

		/** The true time at which the drift last changed. */
		private long driftSinceNanos;

		/** How much the clocks had gained until then. */
		private long gainedNanos;

		private long wallSkewNanos;

		/** The total time for which the monotonic clock was stopped. */
		private long totalSuspendedNanos;

		private long suspendedAtNanos = NEVER;

		private Clock(long monotonicOriginNanos, long wallSkewNanos, long driftPartsPerMillion) {
			this.monotonicOriginNanos = monotonicOriginNanos;
			this.wallSkewNanos = wallSkewNanos;
			this.driftPartsPerMillion = driftPartsPerMillion;
		}

		@Override
		public long monotonicNanos() {
			long elapsed = (this.suspendedAtNanos != NEVER) ? this.suspendedAtNanos : elapsedNanos();
			return this.monotonicOriginNanos + elapsed - this.totalSuspendedNanos;
		}

		@Override
		public long wallClockNanos() {
			return WALL_CLOCK_START_NANOS + this.wallSkewNanos + elapsedNanos();
		}

		/**
		 * Adjust the wall clock, as an operator or a time service would.
		 * @param byNanos the size of the jump, negative for a jump backwards
		 */
		public void jumpWallClock(long byNanos) {
			this.wallSkewNanos += byNanos;
		}

		/**
		 * Change the rate of both clocks, as a time service does when it slews them.
		 * @param partsPerMillion how much faster than true time they run from now on
		 */
		public void setDrift(long partsPerMillion) {
			this.gainedNanos = elapsedNanos() - SimulatedTime.this.nowNanos;
			this.driftSinceNanos = SimulatedTime.this.nowNanos;
			this.driftPartsPerMillion = partsPerMillion;
		}

		/**
		 * Suspend the machine.
		 */
		public void suspend() {
			if (this.suspendedAtNanos == NEVER) {
				this.suspendedAtNanos = elapsedNanos();
			}
		}

		/**
		 * Resume the machine if it is suspended.
		 */
		public void resume() {
			if (this.suspendedAtNanos != NEVER) {
				this.totalSuspendedNanos += elapsedNanos() - this.suspendedAtNanos;
				this.suspendedAtNanos = NEVER;
			}
		}

		private long elapsedNanos() {
			long now = SimulatedTime.this.nowNanos;
			long nanos = now - this.driftSinceNanos;
			// The product is split so that it cannot overflow
			return now + this.gainedNanos + nanos / MILLION * this.driftPartsPerMillion
					+ nanos % MILLION * this.driftPartsPerMillion / MILLION;
		}

	}

}
