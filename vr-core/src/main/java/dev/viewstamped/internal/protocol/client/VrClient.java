package dev.viewstamped.internal.protocol.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;

/**
 * Thread-safe, asynchronous client of a replica group. Its futures fail with subclasses
 * of {@link dev.viewstamped.VrException}. They never complete on the replica's event
 * loop, except for those of {@link #waiting()}.
 */
public interface VrClient {

	/**
	 * Execute a command exactly once.
	 * @param timeout how long to wait before the outcome is reported as unknown
	 * @return a future for the reply, whose outcome is {@code EXECUTED}
	 */
	CompletableFuture<Reply> submit(byte[] command, Duration timeout);

	/**
	 * Execute a command exactly once, for a caller that may wait beyond the timeout to
	 * learn an outcome that is still unknown then.
	 * @param awaited whether the caller still waits
	 */
	default CompletableFuture<Reply> submit(byte[] command, Duration timeout, BooleanSupplier awaited) {
		return submit(command, timeout);
	}

	/**
	 * Send a query.
	 * @param query the encoded query, which must not be modified afterwards
	 * @param consistency how fresh the result must be
	 * @param afterOpNumber the op-number that must have been applied, or 0 for none
	 * @param timeout how long to wait
	 */
	CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber, Duration timeout);

	/**
	 * Return a faster variant of this client for callers that only block on the futures.
	 * Callers must not attach dependent stages, since those would run on the event loop.
	 */
	default VrClient waiting() {
		return this;
	}

}
