package dev.viewstamped.internal.feature.session;

import dev.viewstamped.internal.feature.session.SessionCommands.FoundSession;
import dev.viewstamped.internal.json.BinaryType;
import dev.viewstamped.internal.spi.LibraryEvent;

/**
 * Replicated event that notifies every instance that an HTTP session was created, was
 * deleted or expired.
 *
 * @param kind the kind of event
 * @param id the session ID
 * @param snapshot the binary form of the session, or of its last state if it has ended.
 * Its attributes stay compressed until a listener asks for them
 */
public record ReplicatedSessionEvent(Kind kind, String id, byte[] snapshot) implements LibraryEvent {

	private static final BinaryType<FoundSession> SNAPSHOTS = new BinaryType<>(FoundSession.class);

	static ReplicatedSessionEvent of(Kind kind, String id, FoundSession session) {
		return new ReplicatedSessionEvent(kind, id, SNAPSHOTS.encode(session));
	}

	public FoundSession session() {
		return SNAPSHOTS.decode(this.snapshot);
	}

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
