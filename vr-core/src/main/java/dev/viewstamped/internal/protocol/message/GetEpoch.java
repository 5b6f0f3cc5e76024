package dev.viewstamped.internal.protocol.message;

/**
 * Request for the current epoch and its members, sent by a replica that may have missed a
 * reconfiguration. The response is {@link StartEpoch}. Sending it does not change the
 * sender's state.
 *
 * @param header the sender, in its own epoch
 */
public record GetEpoch(Header header) implements PeerMessage {

	@Override
	public Kind kind() {
		return this.header.groupId().equals(Header.NO_GROUP) ? Kind.OUTSIDE_GROUP : Kind.OTHER;
	}

}
