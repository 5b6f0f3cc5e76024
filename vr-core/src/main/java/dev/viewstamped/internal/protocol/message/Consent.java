package dev.viewstamped.internal.protocol.message;

/**
 * Bootstrap message by which a member accepts the coordinator's proposal for a new group.
 * Sent in response to {@link Propose}.
 *
 * @param header the sender, with the ID of the new group
 * @param wallClockNanos the sender's wall clock, in nanoseconds since the Unix epoch
 */
public record Consent(Header header, long wallClockNanos) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

}
