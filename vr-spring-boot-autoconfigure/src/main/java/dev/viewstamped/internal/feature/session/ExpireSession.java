package dev.viewstamped.internal.feature.session;

import java.util.UUID;

import dev.viewstamped.Command;

/**
 * Command that ends an HTTP session if it was not used for too long, as a rule sent by
 * its timer.
 *
 * @param session the session
 */
public record ExpireSession(UUID session) implements Command<Void> {

}
