package dev.viewstamped.internal.protocol.message;

/**
 * EPOCHSTARTED (§7.1): the sender has entered the new epoch. Sent to the members that
 * were replaced, and in answer to {@link StartEpoch}. A promise: the sender has the whole
 * log up to the epoch's begin, in durable mode on disk.
 *
 * @param header the sender, in the new epoch
 * @param checked whether CHECKEPOCH (§7.3) was executed in the new epoch
 */
public record EpochStarted(Header header, boolean checked) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.PROMISE;
	}

}
