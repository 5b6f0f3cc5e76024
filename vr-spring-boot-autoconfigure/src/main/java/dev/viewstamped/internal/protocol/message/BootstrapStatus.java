package dev.viewstamped.internal.protocol.message;

/**
 * Bootstrap status of a replica: it has no state, has agreed to form a new group, or
 * already belongs to one.
 */
public enum BootstrapStatus {

	/**
	 * Nothing: this process has never been normal and has consented to no group.
	 */
	BLANK,

	/**
	 * It has consented to a group that is being formed.
	 */
	PENDING,

	/**
	 * It has the state of a group.
	 */
	FORMED

}
