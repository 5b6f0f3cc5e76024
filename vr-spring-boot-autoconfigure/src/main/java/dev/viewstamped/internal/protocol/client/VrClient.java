package dev.viewstamped.internal.protocol.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;

/**
 * Asynchronous client of a replica group, for use by any thread. Futures fail with the
 * exceptions of {@link dev.viewstamped.VrException} and never complete on the replica's
 * loop, but for those of {@link #waiting()}.
 */
public interface VrClient {

	/**
	 * Execute a command exactly once.
	 * @param command the command
	 * @param timeout how long to wait before the outcome is unknown
	 * @return the reply to come, with outcome {@code EXECUTED}
	 */
	CompletableFuture<Reply> submit(byte[] command, Duration timeout);

	/**
	 * Send a query.
	 * @param query the encoded query, which must not be modified afterwards
	 * @param consistency how fresh the result must be
	 * @param afterOpNumber the op-number that must have been applied, or 0 for none
	 * @param timeout how long to wait
	 * @return the future reply
	 */
	CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber, Duration timeout);

	/**
	 * The same client for callers that do nothing with a future but wait for it, which is
	 * quicker: nothing must depend on its futures, as that might run on the replica's
	 * loop or on the thread of another caller.
	 * @return the client
	 */
	default VrClient waiting() {
		return this;
	}

}
