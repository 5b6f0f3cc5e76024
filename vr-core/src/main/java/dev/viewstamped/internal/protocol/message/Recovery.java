package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.CrashVector;

/**
 * RECOVERY (§4.3 step 1): a replica that lost its state in a restart requests it from the
 * others.
 *
 * @param header the sender, with its new incarnation
 * @param nonce correlates the responses with this request
 * @param crashVector the incarnations that the sender has learned, including its own
 */
public record Recovery(Header header, UUID nonce, CrashVector crashVector) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
