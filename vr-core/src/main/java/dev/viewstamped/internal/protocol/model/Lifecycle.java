package dev.viewstamped.internal.protocol.model;

/**
 * The stage that a replica's application has reached. A process passes through these in
 * order, and may skip some.
 */
public enum Lifecycle {

	/**
	 * The application has never been ready. It may be a broken release, so the group
	 * gives it neither a vote nor the leadership while it has a choice.
	 */
	STARTING,

	/** The application has been ready, apart from what it needs from the group. */
	ELIGIBLE,

	/** The application is about to stop. */
	STOPPING,

	/** The application is about to stop, and no starting instance can take over. */
	STOPPING_LAST;

	public boolean isStopping() {
		return compareTo(STOPPING) >= 0;
	}

}
