package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.CrashVector;

/**
 * RECOVERY (§4.3 step 1): a replica that lost its state in a restart asks for it.
 *
 * @param header the sender, with its new incarnation
 * @param nonce marks the answers
 * @param crashVector the incarnations that the sender learned, its own included
 */
public record Recovery(Header header, UUID nonce, CrashVector crashVector) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
