package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * A client's request for the current primary.
 *
 * @param client the client ID
 */
public record LocatePrimary(UUID client) implements ClientMessage {

}
