package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Reserved in protocol 1, in which it described a check of the arbiter. That feature has
 * been removed, so a replica sends none and ignores any that it receives.
 */
public record ArbiterCheck(UUID token, long stamp) {
}
