package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.History;

/**
 * STARTVIEW (§4.2 step 5): the primary of a new view tells which log the view has. Made
 * from its current state each time it is sent.
 *
 * @param header the primary
 * @param crashVector the incarnations that the primary knows
 * @param history the viewstamps of the primary's log
 * @param commitNumber the primary's commit-number
 */
public record StartView(Header header, CrashVector crashVector, History history,
		long commitNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.PROMISE;
	}

}
