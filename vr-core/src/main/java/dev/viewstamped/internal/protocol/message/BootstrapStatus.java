package dev.viewstamped.internal.protocol.message;

/**
 * Bootstrap status of a replica: it has no state, has agreed to bootstrap a new group, or
 * already belongs to a group.
 */
public enum BootstrapStatus {

	/**
	 * The process has never had normal status and has not consented to any group.
	 */
	BLANK,

	/**
	 * The process has consented to a group that is being bootstrapped.
	 */
	PENDING,

	/**
	 * The process holds the state of a group.
	 */
	FORMED

}
