package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * First round of crash recovery: a replica that lost its state asks the others for its
 * last known incarnation (restart count), so that it can choose a higher one.
 *
 * @param header the sender
 * @param nonce correlates the responses with this request
 */
public record IncarnationRequest(Header header, UUID nonce) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

}
