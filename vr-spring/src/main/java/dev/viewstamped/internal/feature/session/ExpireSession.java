package dev.viewstamped.internal.feature.session;

import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.UsesGlobalState;

/**
 * Command that expires an HTTP session if it has timed out. Normally sent by the
 * session's timer.
 *
 * @param session the session key
 */
@UsesGlobalState
public record ExpireSession(UUID session) implements Command<Void> {

}
