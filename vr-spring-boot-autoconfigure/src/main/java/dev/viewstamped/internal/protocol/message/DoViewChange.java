package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.History;

/**
 * DOVIEWCHANGE (§4.2 step 3): tells the primary of the new view which log the sender has,
 * and what is committed. All that a replica sends for one view are the same.
 *
 * @param header the sender, in the new view
 * @param crashVector the incarnations that the sender knows
 * @param lastNormalView the last view in which the sender's status was normal
 * @param history the viewstamps of the sender's log
 * @param commitNumber the sender's commit-number
 */
public record DoViewChange(Header header, CrashVector crashVector, long lastNormalView, History history,
		long commitNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.PROMISE;
	}

}
