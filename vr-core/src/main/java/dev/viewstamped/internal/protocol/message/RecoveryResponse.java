package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.MemberKind;
import org.jspecify.annotations.Nullable;

/**
 * RECOVERYRESPONSE (§4.3 step 2): the view of a member whose status is normal and, from
 * the primary, its log.
 *
 * @param header the sender
 * @param nonce the nonce of the request
 * @param crashVector the incarnations known to the sender
 * @param history the viewstamps of the log; sent only by the primary
 * @param commitNumber the sender's commit-number
 * @param senderKind the kind of the sender
 */
public record RecoveryResponse(Header header, UUID nonce, CrashVector crashVector, @Nullable History history,
		long commitNumber, MemberKind senderKind) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.BINDING;
	}

}
