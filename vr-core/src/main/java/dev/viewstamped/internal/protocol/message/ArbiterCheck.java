package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * An optional field that protocol 1 reserves in a {@link Ping}. A replica sends none, and
 * ignores any that it receives.
 */
public record ArbiterCheck(UUID token, long stamp) {
}
