package dev.viewstamped.internal.protocol.replica.read;

/**
 * Decides when a read-index round may start while others are in flight. A read that has
 * to wait for the current round takes two round trips. On a fast network, that costs less
 * than the messages of further rounds, so rounds overlap only on a slow one.
 */
final class RoundPacing {

	private static final int MAX_IN_FLIGHT = 4;

	private static final long MIN_ROUND_TRIP_NANOS = 300_000;

	private static final long UNKNOWN = Long.MAX_VALUE;

	/** The duration of the shortest round in this view, which has the least CPU delay. */
	private long roundTripNanos = UNKNOWN;

	/**
	 * Return whether another round may start. Rounds are spread over the round trip.
	 * @param sinceLatestNanos the time since the latest round started
	 */
	boolean mayStart(long inFlight, long sinceLatestNanos) {
		return inFlight == 0 || (inFlight < MAX_IN_FLIGHT && this.roundTripNanos >= MIN_ROUND_TRIP_NANOS
				&& sinceLatestNanos >= this.roundTripNanos / MAX_IN_FLIGHT);
	}

	void completed(long durationNanos) {
		this.roundTripNanos = Math.min(this.roundTripNanos, durationNanos);
	}

	void leftView() {
		this.roundTripNanos = UNKNOWN;
	}

}
