package dev.viewstamped.internal.protocol.model;

/**
 * The reason why a member that is in contact does not acknowledge entries. The others
 * cannot rely on such a member, although it may answer all other messages.
 */
public enum Obstacle {

	/** The member acknowledges entries. */
	NONE,

	/** Its disk is slow, or its files are gone. */
	DISK,

	/** It is fetching a checkpoint, or is a standby that has yet to apply its log. */
	STATE_TRANSFER,

	/** It does not follow the primary. */
	NO_PRIMARY

}
