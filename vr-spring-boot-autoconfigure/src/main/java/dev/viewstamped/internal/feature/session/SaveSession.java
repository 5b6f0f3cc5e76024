package dev.viewstamped.internal.feature.session;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.Command;
import org.jspecify.annotations.Nullable;

/**
 * Command to create an HTTP session, or to apply what one request has changed in it.
 * Requests at the same time keep each other's changes.
 *
 * @param session the session, by what stays the same when its id changes
 * @param createdAt when it was created; {@code null} if it exists, or has ended since
 * @param id its new id; {@code null} if that has not changed
 * @param idleMillis how long before this command the session was used
 * @param timeoutMillis how long it is to be kept unused; {@code null} if that has not
 * changed, negative for ever
 * @param user name of the user who is logged in; {@code null} if that has not changed,
 * empty if nobody is
 * @param attributes the changed attributes, serialized; {@code null} for removed ones
 */
public record SaveSession(UUID session, @Nullable Instant createdAt, @Nullable String id, long idleMillis,
		@Nullable Long timeoutMillis, @Nullable String user,
		Map<String, byte @Nullable []> attributes) implements Command<Void> {

}
