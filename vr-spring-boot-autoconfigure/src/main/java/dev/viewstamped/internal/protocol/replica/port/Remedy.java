package dev.viewstamped.internal.protocol.replica.port;

/**
 * An action that the protocol asks of an operator, such as repairing a replica.
 * {@link Advice} says how it is done.
 */
public enum Remedy {

	/** Discard this replica's state, so that it takes that of the others. */
	START_OVER,

	/** The same because its state has diverged, and find out why. */
	REPAIR,

	/** Mend this replica's disk, and restart it. */
	MEND_DISK,

	/** Discard the damaged state on this replica's disk, and let it form a new group. */
	DISCARD_DISK,

	/** Discard the state of all members, so that they form a new group. */
	FORM_ANEW,

	/** Have members that refuse to form a group join the present one, or form one. */
	JOIN_OR_FORM,

	/** Start a process that joins the group as a standby. */
	JOIN,

	/** Make this standby a member. */
	PROMOTE,

	/** Have the group go on to newer versions now. */
	UPGRADE

}
