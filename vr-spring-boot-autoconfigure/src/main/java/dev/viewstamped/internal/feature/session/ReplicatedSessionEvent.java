package dev.viewstamped.internal.feature.session;

/**
 * Replicated event that tells every instance that an HTTP session was created, was
 * deleted or has expired.
 *
 * @param kind which of these
 * @param id the session's id
 * @param session the session; as it was, if it has ended
 */
public record ReplicatedSessionEvent(Kind kind, String id, FoundSession session) {

	/**
	 * What has happened.
	 */
	public enum Kind {

		CREATED,

		/** As when its user logs out. */
		DELETED,

		/** It was not used for too long. */
		EXPIRED

	}

}
