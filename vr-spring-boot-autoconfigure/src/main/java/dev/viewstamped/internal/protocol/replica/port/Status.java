package dev.viewstamped.internal.protocol.replica.port;

import java.util.Locale;

/**
 * Protocol status of a replica, such as normal, view-change or recovering (§4, §7).
 */
public enum Status {

	/**
	 * Handles requests or prepares.
	 */
	NORMAL,

	/**
	 * Takes part in a view change.
	 */
	VIEW_CHANGE,

	/**
	 * Has no state, or not yet all of it.
	 */
	RECOVERING,

	/**
	 * Moves from one configuration to the next.
	 */
	TRANSITIONING,

	/**
	 * Is no longer a member.
	 */
	RETIRED,

	/**
	 * Stopped by a fault or by the operator; serves nothing.
	 */
	STOPPED;

	/**
	 * Whether the replica has a log and is in a view, or on its way to one.
	 */
	public boolean hasLog() {
		return this == NORMAL || this == VIEW_CHANGE;
	}

	/**
	 * The status as operators read it.
	 * @return lower case, with hyphens
	 */
	public String label() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
