package dev.viewstamped.internal.protocol.replica.report;

/**
 * Role of a replica in its view.
 */
public enum Role {

	/**
	 * Orders requests.
	 */
	PRIMARY,

	/**
	 * Follows the primary.
	 */
	BACKUP,

	/**
	 * Follows the primary, and never becomes the primary (§6.1).
	 */
	WITNESS,

	/**
	 * The replica is neither the primary nor a backup, because its status is not normal.
	 */
	NONE

}
