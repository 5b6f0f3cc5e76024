package dev.viewstamped.internal.feature.session;

import dev.viewstamped.internal.feature.session.SessionCommands.FoundSession;
import dev.viewstamped.internal.spi.LibraryEvent;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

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

	static ReplicatedSessionEvent of(Kind kind, String id, FoundSession session) {
		return new ReplicatedSessionEvent(kind, id, session.toBytes(new byte[0]));
	}

	public FoundSession session() {
		try {
			return new FoundSession(new ByteReader(this.snapshot));
		}
		catch (MalformedDataException ex) {
			throw new IllegalStateException("The session of an event cannot be read", ex);
		}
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
