package dev.viewstamped.internal.feature.session;

import java.util.UUID;

import dev.viewstamped.Command;
import org.jspecify.annotations.Nullable;

/**
 * Command to end an HTTP session, as when its user logs out.
 *
 * @param id the session's id
 * @param session the session's key, which identifies it even if a concurrent request has
 * changed its id; {@code null} if the sender knows only the id
 */
public record DeleteSession(String id, @Nullable UUID session) implements Command<Void> {

}
