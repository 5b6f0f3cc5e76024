package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.Viewstamp;

/**
 * Response to {@link ProposeSuccessor}. The sender consents unless the vote shows that it
 * serves, is busy, or knows of a later log or epoch.
 *
 * @param header the sender
 * @param successor the proposal
 * @param voterState what the sender has
 * @param position the epoch and the view whose log the sender has, and the op-number at
 * which it ends. Logs are ordered by this, as in a view change (§4.2)
 * @param knownEpoch the latest epoch that the sender has heard of
 */
public record SuccessorVote(Header header, UUID successor, VoterState voterState, Viewstamp position,
		long knownEpoch) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

	/**
	 * What a replica can contribute to its group.
	 */
	public enum VoterState {

		/** It has no state. */
		NO_STATE,

		/** It has no state, but a part of the log on its disk is readable. */
		DAMAGED,

		/** It has a log, but takes no part in the latest epoch that it knows. */
		INACTIVE,

		/** It has a log and takes part in its epoch, without a quorum. */
		ACTIVE,

		/** It is in contact with a quorum, or is already forming a successor. */
		SERVING,

		/** It is about to obtain state, or to learn what it has. */
		BUSY

	}

}
