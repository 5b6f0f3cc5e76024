package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.History;

/**
 * DOVIEWCHANGE (§4.2 step 3): reports the sender's log and commit-number to the primary
 * of the new view. All such messages that a replica sends for one view are identical.
 *
 * @param header the sender, in the new view
 * @param crashVector the incarnations known to the sender
 * @param lastNormalView the last view in which the sender's status was normal
 * @param history the viewstamps of the sender's log
 * @param commitNumber the sender's commit-number
 */
public record DoViewChange(Header header, CrashVector crashVector, long lastNormalView, History history,
		long commitNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.BINDING;
	}

}
