package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.History;

/**
 * STARTVIEW (§4.2 step 5): the primary of a new view announces the log of that view. The
 * message is built from the primary's current state each time it is sent.
 *
 * @param header the primary
 * @param crashVector the incarnations known to the primary
 * @param history the viewstamps of the primary's log
 * @param commitNumber the primary's commit-number
 */
public record StartView(Header header, CrashVector crashVector, History history,
		long commitNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.BINDING;
	}

}
