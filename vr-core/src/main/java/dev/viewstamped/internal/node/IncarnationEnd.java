package dev.viewstamped.internal.node;

/**
 * The ways in which a {@link Node} ends an incarnation, and what each does in every mode.
 * A replica's state is given up nowhere else. What then happens to a directory depends on
 * the {@link IdentitySource}.
 */
public enum IncarnationEnd {

	// @formatter:off
	/**
	 * The group has moved to a later epoch that still lists this process. The replica
	 * discards its state, and recovers it from the other members.
	 */
	RELOCATED  (State.GIVE_UP, Identity.KEEP, "the group is in an epoch in which this incarnation cannot take part"),

	/** The group has removed this process, which tries to find and join it again. */
	REMOVED    (State.GIVE_UP, Identity.DROP, "the group has removed it"),

	/** The process rejoins as a standby after another replica's forced recovery. */
	READMITTED (State.GIVE_UP, Identity.KEEP, "the group has been recovered from another member's state"),

	/** The process founds a new group. The disk is kept until the new state is on it. */
	RECOVERED  (State.KEEP,    Identity.KEEP, "it continues as a new group"),

	/** The position in {@code vr.members} may not be the member ID, so the process asks the group. */
	RENUMBERED (State.GIVE_UP, Identity.DROP, "the running group numbers its members differently from vr.members"),

	/** An operator gives up the state, and the replica gets that of the others. A disk is set aside. */
	REPAIRED   (State.GIVE_UP, Identity.KEEP, "an operator has asked for a repair"),

	/**
	 * Discovery has told the process to give up its replica, and to wait, join a group or
	 * help to form one instead.
	 */
	REDIRECTED (State.GIVE_UP, Identity.DROP, "discovery finds no group that lists it");
	// @formatter:on

	private final State state;

	private final Identity identity;

	private final String reason;

	IncarnationEnd(State state, Identity identity, String reason) {
		this.state = state;
		this.identity = identity;
		this.reason = reason;
	}

	/**
	 * Return whether the next incarnation starts without the state. All connections are
	 * then reopened, so that nothing that was meant for this incarnation reaches the next
	 * one.
	 */
	public boolean givesUpState() {
		return this.state == State.GIVE_UP;
	}

	/**
	 * Return whether the discarded state may be kept in memory as a fallback until the
	 * next incarnation has obtained state from the group.
	 */
	boolean retainsState() {
		return givesUpState() && this != REPAIRED;
	}

	/**
	 * Return whether the process forgets its member ID and its peers, because the next
	 * group that it joins may assign the same IDs to other processes.
	 */
	boolean dropsIdentity() {
		return this.identity == Identity.DROP;
	}

	/**
	 * Return the reason for log messages, worded to follow "because".
	 */
	public String reason() {
		return this.reason;
	}

	private enum State {

		KEEP, GIVE_UP

	}

	private enum Identity {

		KEEP, DROP

	}

}
