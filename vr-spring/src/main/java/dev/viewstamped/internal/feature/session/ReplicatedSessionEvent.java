package dev.viewstamped.internal.feature.session;

import dev.viewstamped.internal.feature.event.LibraryEvent;
import dev.viewstamped.internal.feature.session.SessionCommands.FoundSession;

/**
 * Replicated event that notifies every instance that an HTTP session was created, was
 * deleted or expired.
 *
 * @param kind the kind of event
 * @param id the session ID
 * @param session the session, or its last state if it has ended
 */
public record ReplicatedSessionEvent(Kind kind, String id, FoundSession session) implements LibraryEvent {

	/**
	 * The kind of event.
	 */
	public enum Kind {

		CREATED,

		/** The session was deleted, for example on logout. */
		DELETED,

		/** The session timed out. */
		EXPIRED

	}

}
