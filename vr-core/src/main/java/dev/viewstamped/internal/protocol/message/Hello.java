package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Bootstrap probe: a replica that starts without state asks another member whether the
 * group already exists.
 *
 * @param header the sender
 * @param processId the sender's process ID
 * @param nonce correlates the response with this request
 */
public record Hello(Header header, UUID processId, UUID nonce) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

}
