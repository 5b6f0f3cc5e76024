package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Tells a client that its query is still being worked on, so that it does not ask again,
 * here or elsewhere.
 *
 * @param client identity of the client
 * @param queryNumber the number of the query
 */
public record QueryInProgress(UUID client, long queryNumber) implements ClientMessage {

}
