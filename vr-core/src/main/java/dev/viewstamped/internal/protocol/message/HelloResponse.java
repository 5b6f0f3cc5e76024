package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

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
 * @param restore the state of the sender's backup, or {@code null} if it is not
 * configured to restore one
 */
public record HelloResponse(Header header, UUID nonce, UUID processId, UUID token, BootstrapStatus status,
		boolean mayBootstrap, Versions newest, @Nullable RestoreStatus restore) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

}
