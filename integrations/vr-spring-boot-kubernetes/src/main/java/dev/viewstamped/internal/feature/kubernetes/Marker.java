package dev.viewstamped.internal.feature.kubernetes;

/**
 * Content of the ConfigMap that records whether the group has been bootstrapped.
 *
 * @param state the bootstrap state
 * @param groupId the group ID as 32 hex digits, or an empty string if there is no group
 * yet
 * @param version the resource version of the ConfigMap, used for optimistic locking
 */
public record Marker(State state, String groupId, String version) {

	/**
	 * Whether a group has been bootstrapped.
	 */
	public enum State {

		/** No group has been bootstrapped. */
		NEW,

		/**
		 * A group was bootstrapped and was able to serve, so there may be state to lose.
		 */
		FORMED

	}

}
