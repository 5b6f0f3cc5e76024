package dev.viewstamped.internal.feature.session;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.internal.support.LocalQuery;
import org.jspecify.annotations.Nullable;

/**
 * The commands and queries of the {@link SessionStore}.
 */
public final class SessionCommands {

	private SessionCommands() {
	}

	/**
	 * Command that creates an HTTP session, or applies one request's changes to it.
	 * Concurrent requests preserve each other's changes.
	 *
	 * @param session the session key, which stays the same when the ID changes
	 * @param createdAt the creation time of a new session, or {@code null} for a session
	 * that was saved before
	 * @param id the new session ID, or {@code null} if unchanged
	 * @param idleMillis how long before this command the session was last accessed
	 * @param timeoutMillis the maximum inactive interval, {@code null} if unchanged, or
	 * zero or a negative value if the session never expires
	 * @param user the name of the logged-in user, {@code null} if unchanged, or an empty
	 * string for an anonymous session
	 * @param attributes the changed attributes in serialized form, with {@code null}
	 * values for removed ones
	 */
	@UsesGlobalState
	public record SaveSession(UUID session, @Nullable Instant createdAt, @Nullable String id, long idleMillis,
			@Nullable Long timeoutMillis, @Nullable String user,
			Map<String, byte @Nullable []> attributes) implements Command<Void> {
	}

	/**
	 * Command that deletes an HTTP session, for example on logout.
	 *
	 * @param id the session ID
	 * @param session the session key, which identifies the session even if a concurrent
	 * request has changed its ID, or {@code null} if the sender knows only the ID
	 */
	@UsesGlobalState
	public record DeleteSession(String id, @Nullable UUID session) implements Command<Void> {
	}

	/**
	 * Command that expires an HTTP session if it has timed out. Normally sent by the
	 * session's timer.
	 *
	 * @param session the session key
	 */
	@UsesGlobalState
	public record ExpireSession(UUID session) implements Command<Void> {
	}

	/**
	 * Query for an HTTP session. The result is {@code null} if there is no such session.
	 *
	 * @param id the session ID
	 */
	@UsesGlobalState
	public record FindSession(String id) implements LocalQuery<@Nullable FoundSession> {
	}

	/**
	 * Query for the IDs of a user's HTTP sessions.
	 *
	 * @param user the user name
	 */
	@UsesGlobalState
	public record FindSessionsOfUser(String user) implements LocalQuery<List<String>> {
	}

	/**
	 * Snapshot of an HTTP session with its serialized attributes, as returned by a query.
	 *
	 * @param session the session key, which stays the same when the ID changes
	 * @param createdAt the creation time
	 * @param usedAt the last access time that was reported to the group
	 * @param timeoutMillis the maximum inactive interval, which is zero or negative if
	 * the session never expires
	 * @param attributes the serialized attributes
	 * @param superseded whether another session of the same user may have been used more
	 * recently, in which case the next access must be recorded
	 */
	public record FoundSession(UUID session, Instant createdAt, Instant usedAt, long timeoutMillis,
			Map<String, byte[]> attributes, boolean superseded) {
	}

}
