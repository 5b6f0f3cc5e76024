package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Answer to the bootstrap probe {@link Hello}: whether the sender already belongs to a
 * group, and whether it may form a new one.
 *
 * @param header the sender; its group is the one it belongs to or has consented to
 * @param nonce the nonce of the request
 * @param boot identity of the sender's process
 * @param token made for this answer; a proposal must bring the latest one back
 * @param standing what the sender has
 * @param mayForm whether the sender takes part in forming a new group
 * @param newest the newest versions that the sender supports
 */
public record HelloResponse(Header header, UUID nonce, UUID boot, UUID token, BootstrapStatus standing, boolean mayForm,
		Versions newest) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

}
