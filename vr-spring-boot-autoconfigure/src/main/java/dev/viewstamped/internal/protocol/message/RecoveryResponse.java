package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.History;
import org.jspecify.annotations.Nullable;

/**
 * RECOVERYRESPONSE (§4.3 step 2): the view of a normal member, and the primary's log.
 *
 * @param header the sender
 * @param nonce the nonce of the request
 * @param crashVector the incarnations that the sender knows
 * @param history the viewstamps of the log, from the primary only
 * @param commitNumber the sender's commit-number
 */
public record RecoveryResponse(Header header, UUID nonce, CrashVector crashVector, @Nullable History history,
		long commitNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.PROMISE;
	}

}
