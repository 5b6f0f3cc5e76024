package dev.viewstamped.internal.protocol.model;

/**
 * The reason why a member that is in contact does not acknowledge entries. The others
 * cannot rely on such a member, although it may answer all other messages.
 */
public enum Obstacle {

	/** The member acknowledges entries. */
	NONE,

	/** The member's disk is slow, or its files are gone. */
	DISK,

	/** The replica is fetching a checkpoint, or is a standby still applying its log. */
	STATE_TRANSFER,

	/** The member is not following the current primary. */
	NO_PRIMARY,

	/** The member's log is full until it has finished a checkpoint. */
	CHECKPOINT,

	/** The member waits until old pages have been moved to its temporary disk. */
	SWEEP;

	/** Return whether the member waits for something that no view change speeds up. */
	public boolean isWait() {
		return this != NONE && this != NO_PRIMARY;
	}

}
