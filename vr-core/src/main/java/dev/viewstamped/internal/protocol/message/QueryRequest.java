package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.ReadOptions.Consistency;

/**
 * A client's read-only query, which may be sent to any replica (§6.3).
 *
 * @param client the client ID
 * @param queryNumber the number that the client assigned to the query; reused on
 * retransmission
 * @param consistency the required consistency of the result
 * @param afterOpNumber the op-number that the replica must have applied, or 0 for none
 * @param timeoutMillis how much longer the client will wait for a response
 * @param payload the query
 */
public record QueryRequest(UUID client, long queryNumber, Consistency consistency, long afterOpNumber,
		long timeoutMillis, byte[] payload) implements ClientMessage {

}
