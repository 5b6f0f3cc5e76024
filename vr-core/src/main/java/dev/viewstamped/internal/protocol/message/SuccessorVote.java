package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.Viewstamp;

/**
 * Response to {@link ProposeSuccessor}. The sender consents unless the vote shows that it
 * serves, is busy, or knows of a later log or epoch.
 *
 * @param header the sender
 * @param successor the proposal
 * @param voterState whether the sender has a log, and whether it is serving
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
	 * The state of a replica that votes on a forced recovery.
	 */
	public enum VoterState {

		/** The replica has no state. */
		NO_STATE,

		/** The replica has no state, but part of the log on its disk is readable. */
		DAMAGED,

		/** The replica has a log, but takes no part in the latest epoch it knows. */
		INACTIVE,

		/** The replica has a log and takes part in its epoch, but lacks a quorum. */
		ACTIVE,

		/** The replica reaches a quorum, or is already forming a new group itself. */
		SERVING,

		/** The replica cannot consent yet, for example while it fetches state. */
		BUSY

	}

}
