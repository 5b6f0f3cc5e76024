package dev.viewstamped.internal.feature.session;

import java.util.UUID;

import dev.viewstamped.Command;

/**
 * Command that expires an HTTP session if it has timed out. Normally sent by the
 * session's timer.
 *
 * @param session the session key
 */
public record ExpireSession(UUID session) implements Command<Void> {

}
