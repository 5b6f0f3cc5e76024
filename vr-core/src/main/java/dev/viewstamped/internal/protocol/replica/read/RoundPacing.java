package dev.viewstamped.internal.protocol.replica.read;

/**
 * Decides whether to start another read-index round trip while others are in flight.
 * Without overlap, a new read waits for the current round trip and then for its own. On a
 * fast network, that delay is cheaper than additional messages, so round trips overlap
 * only on a slow network.
 */
final class RoundPacing {

	private static final int MAX_IN_FLIGHT = 4;

	private static final long MIN_ROUND_TRIP_NANOS = 300_000;

	private static final long UNKNOWN = Long.MAX_VALUE;

	/** The network's round-trip time, estimated as the shortest one in this view. */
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
