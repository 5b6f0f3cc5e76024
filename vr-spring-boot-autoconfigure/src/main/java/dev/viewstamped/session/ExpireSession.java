package dev.viewstamped.session;

import java.util.UUID;

import dev.viewstamped.Command;

/**
 * Scheduled command that expires an HTTP session, unless it was used in the meantime.
 *
 * @param session the session
 */
record ExpireSession(UUID session) implements Command<Void> {

}
