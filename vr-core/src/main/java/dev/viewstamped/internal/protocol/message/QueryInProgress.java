package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Notifies a client that its query is still being processed, so that the client does not
 * retry it on this or another replica.
 *
 * @param client the client ID
 * @param queryNumber the number of the query
 */
public record QueryInProgress(UUID client, long queryNumber) implements ClientMessage {

}
