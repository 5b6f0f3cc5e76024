package dev.viewstamped.internal.protocol.message;

/**
 * Response to the heartbeat {@link Ping}, used to measure round-trip time and clock skew.
 *
 * @param header the sender
 * @param sentAtNanos the timestamp echoed from the ping
 * @param wallClockNanos the sender's wall clock, in nanoseconds since the Unix epoch
 */
public record Pong(Header header, long sentAtNanos, long wallClockNanos) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
