package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Notifies a client that a replica refused its {@link QueryRequest}.
 *
 * @param client the client ID
 * @param queryNumber the number of the query
 * @param reason the reason for the refusal
 */
public record QueryRefused(UUID client, long queryNumber, Refused.Reason reason) implements ClientMessage {

}
