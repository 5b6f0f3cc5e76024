package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.Viewstamp;

/**
 * Asks the other replicas whether a survivor may continue their group as a new one, in a
 * forced recovery. Not in the paper.
 *
 * @param header the survivor
 * @param successor the ID of the new group, which also identifies this proposal
 * @param position the end of the survivor's log, as in {@link SuccessorVote#position()}
 * @param automatic whether the recovery was started without an operator's request
 */
public record ProposeSuccessor(Header header, UUID successor, Viewstamp position,
		boolean automatic) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

}
