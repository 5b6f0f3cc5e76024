package dev.viewstamped.internal.protocol.message;

/**
 * Response to the heartbeat {@link Ping}, used to measure round-trip times, and the
 * offsets and rates of clocks.
 *
 * @param header the sender
 * @param sentAtNanos the timestamp echoed from the ping
 * @param wallClockNanos the sender's wall clock, in nanoseconds since the Unix epoch
 * @param monotonicNanos the sender's monotonic clock, or {@link #NO_CLOCK}
 */
public record Pong(Header header, long sentAtNanos, long wallClockNanos, long monotonicNanos) implements PeerMessage {

	/** The monotonic clock of a sender whose release does not report it. */
	public static final long NO_CLOCK = Long.MIN_VALUE;

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
