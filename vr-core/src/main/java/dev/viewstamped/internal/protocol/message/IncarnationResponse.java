package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.CrashVector;

/**
 * Response to {@link IncarnationRequest}: the sender's crash vector, from which a
 * recovering replica derives its next incarnation number.
 *
 * @param header the sender
 * @param nonce the nonce of the request
 * @param crashVector the incarnations known to the sender
 */
public record IncarnationResponse(Header header, UUID nonce, CrashVector crashVector) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
