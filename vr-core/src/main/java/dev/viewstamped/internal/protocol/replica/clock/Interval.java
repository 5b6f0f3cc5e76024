package dev.viewstamped.internal.protocol.replica.clock;

/**
 * A closed interval of time. The intervals of this package bound the offset of a clock
 * from this replica's monotonic clock, so they remain valid as time passes.
 *
 * @param firstNanos the first point of the interval
 * @param lastNanos the last point of the interval
 */
public record Interval(long firstNanos, long lastNanos) {

	public static Interval point(long nanos) {
		return new Interval(nanos, nanos);
	}

	/**
	 * Bound the offset of a clock that another member read between a request and its
	 * response.
	 * @param readingNanos what that clock showed
	 * @param sentNanos when the request was sent, by this replica's monotonic clock
	 * @param receivedNanos when the response arrived, by the same clock
	 */
	public static Interval ofReading(long readingNanos, long sentNanos, long receivedNanos) {
		return new Interval(readingNanos - receivedNanos, readingNanos - sentNanos);
	}

	public long widthNanos() {
		return this.lastNanos - this.firstNanos;
	}

	public long middleNanos() {
		return this.firstNanos + widthNanos() / 2;
	}

	public Interval widenedBy(long nanos) {
		return new Interval(this.firstNanos - nanos, this.lastNanos + nanos);
	}

	public boolean contains(long nanos) {
		return this.firstNanos <= nanos && nanos <= this.lastNanos;
	}

	public boolean overlaps(Interval other) {
		return this.firstNanos <= other.lastNanos && other.firstNanos <= this.lastNanos;
	}

	/**
	 * Return the point of this interval that is nearest to the given one.
	 */
	public long clamp(long nanos) {
		return Math.max(this.firstNanos, Math.min(nanos, this.lastNanos));
	}

}
