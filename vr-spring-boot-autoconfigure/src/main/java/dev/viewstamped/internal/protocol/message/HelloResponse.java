package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Response to the bootstrap probe {@link Hello}. It states whether the sender already
 * belongs to a group, and whether it may bootstrap a new one.
 *
 * @param header the sender, with the group that it belongs to or has consented to
 * @param nonce the nonce of the request
 * @param processId the sender's process ID
 * @param token a token generated for this response. A proposal must include the sender's
 * latest token
 * @param status the sender's bootstrap status
 * @param mayBootstrap whether the sender may take part in bootstrapping a new group
 * @param newest the newest versions that the sender supports
 */
public record HelloResponse(Header header, UUID nonce, UUID processId, UUID token, BootstrapStatus status,
		boolean mayBootstrap, Versions newest) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

}
