package dev.viewstamped.internal.protocol.message;

/**
 * Request of a replica that may have missed a reconfiguration for the current epoch and
 * its members, answered by {@link StartEpoch}. Changes nothing at its sender.
 *
 * @param header the sender, in its own epoch
 */
public record GetEpoch(Header header) implements PeerMessage {

	@Override
	public Kind kind() {
		return this.header.groupId().equals(Header.NO_GROUP) ? Kind.OUTSIDE_GROUP : Kind.OTHER;
	}

}
