package dev.viewstamped.internal.protocol.message;

/**
 * Response to the heartbeat {@link Ping}, used to measure round-trip times, and the
 * offsets and rates of clocks.
 *
 * @param header the sender
 * @param sentAtNanos the timestamp echoed from the ping
 * @param wallClockNanos the sender's wall clock, in nanoseconds since the Unix epoch
 * @param monotonicNanos the sender's monotonic clock
 * @param followedNanos the sender's estimate of the group's wall-clock time, or 0 if
 * unknown. It leaves out a sudden jump of the clocks until the sender accepts that jump
 */
public record Pong(Header header, long sentAtNanos, long wallClockNanos, long monotonicNanos,
		long followedNanos) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
