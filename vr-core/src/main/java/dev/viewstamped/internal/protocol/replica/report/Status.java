package dev.viewstamped.internal.protocol.replica.report;

import java.util.Locale;

/**
 * Protocol status of a replica, such as normal, view-change or recovering (§4, §7).
 */
public enum Status {

	/**
	 * The replica handles requests or Prepare messages.
	 */
	NORMAL,

	/**
	 * The replica takes part in a view change.
	 */
	VIEW_CHANGE,

	/**
	 * The replica has no state, or only part of it.
	 */
	RECOVERING,

	/**
	 * The replica is moving from one configuration to the next.
	 */
	TRANSITIONING,

	/**
	 * The replica is no longer a member.
	 */
	RETIRED,

	/**
	 * The replica was stopped by a fault or by the operator, and serves no requests.
	 */
	STOPPED;

	/**
	 * Return whether the replica has a log and is either normal or in a view change.
	 */
	public boolean hasLog() {
		return this == NORMAL || this == VIEW_CHANGE;
	}

	/**
	 * Return the status as it is shown to operators: in lower case, with hyphens.
	 */
	public String label() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
