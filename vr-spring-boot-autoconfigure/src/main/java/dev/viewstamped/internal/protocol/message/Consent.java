package dev.viewstamped.internal.protocol.message;

/**
 * Bootstrap message by which a member accepts the coordinator's proposal to form a new
 * group. Answers {@link Propose}.
 *
 * @param header the sender, with the new group's identity
 * @param wallClockNanos the sender's wall clock, nanoseconds of the Unix epoch
 */
public record Consent(Header header, long wallClockNanos) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

}
