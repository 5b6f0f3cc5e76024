package dev.viewstamped.internal.feature.kubernetes;

/**
 * Content of the ConfigMap that records whether the group has been bootstrapped.
 *
 * @param state whether there was one
 * @param groupId the group, in 32 hex digits; empty while there is none
 * @param version version of the object that holds the marker, without which it is not
 * changed
 */
public record Marker(State state, String groupId, String version) {

	/**
	 * Whether a group was formed.
	 */
	public enum State {

		/** There was no group. */
		NEW,

		/** A group was formed and could serve, so there may be state to lose. */
		FORMED

	}

}
