package dev.viewstamped.internal.protocol.replica.port;

/**
 * The validity period of a primary's read lease (§6.3.1), with a check for expiry.
 *
 * @param epoch the epoch
 * @param view the view
 * @param sinceNanos when it was asked for, by the monotonic clock
 * @param sinceWallNanos the same by the wall clock
 * @param usableNanos for how long it may be used, by the clocks of its holder
 * @param toleranceNanos how much the two clocks may differ on how long it has lasted
 */
public record LeaseTerm(long epoch, long view, long sinceNanos, long sinceWallNanos, long usableNanos,
		long toleranceNanos) {

	/**
	 * Whether no later view can have begun until now, unless the holder has left its
	 * view.
	 * @param time the clocks of the holder, which are read now
	 * @return {@code true} if the lease has not ended
	 */
	public boolean lasts(Time time) {
		long elapsed = time.monotonicNanos() - this.sinceNanos;
		long wallElapsed = time.wallClockNanos() - this.sinceWallNanos;
		return elapsed < this.usableNanos && Math.abs(wallElapsed - elapsed) <= this.toleranceNanos;
	}

}
