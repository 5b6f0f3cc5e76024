package dev.viewstamped.internal.protocol.model;

/**
 * What a replica's application has found by comparing the state with its release. The
 * results after {@link #PENDING} are ordered from good to bad.
 */
public enum StateCheck {

	/** The first check has not ended. */
	PENDING,

	/** The release can read the state, or the replica runs no application. */
	PASSED,

	/** The release cannot read some entries. */
	UNREADABLE,

	/** The release cannot use a map at all. */
	REFUSED

}
