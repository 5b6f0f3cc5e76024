package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.Versions;

/**
 * The type of an operator's request to the primary, such as a membership change.
 */
public enum OperatorCommand {

	/**
	 * Report the progress of the latest reconfiguration. Has no side effects.
	 */
	REPORT,

	/**
	 * Change the members of the group (RECONFIGURATION, §7.1).
	 */
	RECONFIGURE,

	/**
	 * Transfer leadership to an up-to-date backup.
	 */
	TRANSFER_LEADERSHIP,

	/**
	 * Upgrade immediately to the newest {@link Versions} that all members support.
	 */
	UPGRADE

}
