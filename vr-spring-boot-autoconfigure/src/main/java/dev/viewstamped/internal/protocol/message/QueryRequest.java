package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.ReadOptions.Consistency;

/**
 * A client's request to any replica to answer a query, which changes nothing (§6.3).
 *
 * @param client identity of the client
 * @param queryNumber the client's number of the query; the same one may be sent again
 * @param consistency how fresh the answer must be
 * @param afterOpNumber op-number that must have been executed, 0 for none
 * @param timeoutMillis for how long the client waits for an answer from now on
 * @param payload the query
 */
public record QueryRequest(UUID client, long queryNumber, Consistency consistency, long afterOpNumber,
		long timeoutMillis, byte[] payload) implements ClientMessage {

}
