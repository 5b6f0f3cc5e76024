package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Type of an operator's request to the primary, such as a change of the members.
 */
public enum OperatorCommand {

	/**
	 * Say how far the latest change of the group is. Changes nothing.
	 */
	REPORT,

	/**
	 * Change the members of the group (RECONFIGURATION, §7.1).
	 */
	RECONFIGURE,

	/**
	 * Give the role of the primary to a backup that is up to date.
	 */
	HAND_OVER,

	/**
	 * Agree at once on the newest {@link Versions} that all members can do. Primaries of
	 * protocol version 9 do not know it.
	 */
	UPGRADE

}
