package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Tells a client that a replica does not answer its {@link QueryRequest}, and why.
 *
 * @param client identity of the client
 * @param queryNumber the number of the query
 * @param reason why
 */
public record QueryRefused(UUID client, long queryNumber, Refused.Reason reason) implements ClientMessage {

}
