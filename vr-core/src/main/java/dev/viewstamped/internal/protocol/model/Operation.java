package dev.viewstamped.internal.protocol.model;

/**
 * The type of a request that is written to the log, such as a command or a membership
 * change.
 */
public enum Operation {

	/**
	 * Open a session. The op-number of the entry identifies the session.
	 */
	REGISTER,

	/**
	 * Invoke the service.
	 */
	COMMAND,

	/**
	 * Discard the cached replies that the client has received. Has no other effect.
	 */
	ACKNOWLEDGE,

	/**
	 * Admit a joining process as a standby (§7.5). Created by the primary.
	 */
	ADMIT,

	/**
	 * End the epoch (RECONFIGURATION, §7.1). This is the last entry of the epoch, and the
	 * primary creates it at an operator's request.
	 */
	RECONFIGURE,

	/**
	 * Show that a quorum of the epoch's members has normal status (CHECKEPOCH, §7.3).
	 * Created by the primary of every epoch except the first.
	 */
	CHECK_EPOCH,

	/**
	 * Agree on newer {@link Versions}. Created by the primary once all members support
	 * them.
	 */
	UPGRADE,

	/**
	 * Advance the replicated time, and change nothing else. Map entries expire only when
	 * a log entry advances that time, so the primary appends this before a read that
	 * would otherwise see a map entry whose expiry time has passed.
	 */
	ADVANCE_TIME,

	/**
	 * Remove a standby. Created by the primary of a group that manages its own members.
	 */
	DISMISS

}
