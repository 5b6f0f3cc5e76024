package dev.viewstamped.internal.protocol.replica.port;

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
	 * Neither primary nor backup, because the status is not normal.
	 */
	NONE

}
