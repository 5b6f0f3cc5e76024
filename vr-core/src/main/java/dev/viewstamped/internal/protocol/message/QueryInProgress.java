package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Notifies a client that its query is still being processed, so that the client does not
 * retry it on this or another replica.
 *
 * @param client the client ID
 * @param queryNumber the number of the query
 * @param silenceMillis how much longer than usual the next message about the query may
 * take
 */
public record QueryInProgress(UUID client, long queryNumber, long silenceMillis) implements ClientMessage {

}
