package dev.viewstamped.internal.protocol.message;

/**
 * EPOCHSTARTED (§7.1): the sender has entered the new epoch. Sent to the members that
 * were replaced, and in response to {@link StartEpoch}. It guarantees that the sender has
 * the entire log up to the start of the epoch, and in durable mode that this log is on
 * disk.
 *
 * @param header the sender, in the new epoch
 * @param checked whether CHECKEPOCH (§7.3) has been applied in the new epoch
 */
public record EpochStarted(Header header, boolean checked) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.BINDING;
	}

}
