package dev.viewstamped.internal.feature.session;

import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.UsesGlobalState;
import org.jspecify.annotations.Nullable;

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
