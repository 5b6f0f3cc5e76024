package dev.viewstamped.internal.feature.session;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.UsesGlobalState;
import org.jspecify.annotations.Nullable;

/**
 * Command that creates an HTTP session, or applies one request's changes to it.
 * Concurrent requests preserve each other's changes.
 *
 * @param session the session key, which stays the same when the ID changes
 * @param createdAt the creation time of a new session, or {@code null} for a session that
 * was saved before
 * @param id the new session ID, or {@code null} if unchanged
 * @param idleMillis how long before this command the session was last accessed
 * @param timeoutMillis the maximum inactive interval, {@code null} if unchanged, or a
 * negative value if the session never expires
 * @param user the name of the logged-in user, {@code null} if unchanged, or an empty
 * string for an anonymous session
 * @param attributes the changed attributes in serialized form, with {@code null} values
 * for removed ones
 */
@UsesGlobalState
public record SaveSession(UUID session, @Nullable Instant createdAt, @Nullable String id, long idleMillis,
		@Nullable Long timeoutMillis, @Nullable String user,
		Map<String, byte @Nullable []> attributes) implements Command<Void> {

}
