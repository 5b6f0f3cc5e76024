package dev.viewstamped.internal.protocol.replica.successor;

/**
 * The evidence that lets a forced recovery do without a replica's vote. Silence, a closed
 * connection and a missing DNS record are only guesses: they can move a vote to a standby
 * while the group has a quorum, but never exempt a voter.
 */
enum VoteExemption {

	/** An operator has confirmed that the replica is gone. */
	CONFIRMED_BY_OPERATOR,

	/** An operator has asked for the recovery, and the replica cannot be a member. */
	NOT_A_MEMBER,

	/** The platform lists no instance that could run the replica. */
	NOT_IN_INVENTORY,

	/** Discovery has found that the replica holds no state any more. */
	VANISHED,

	/** The replica is unreachable, and its group has committed that it is leaving. */
	LEAVING

}
