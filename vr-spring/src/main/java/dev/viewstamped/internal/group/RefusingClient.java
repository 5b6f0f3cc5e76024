package dev.viewstamped.internal.group;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;

/**
 * A client that fails every call at once, with the supplied exception.
 */
public record RefusingClient(Supplier<VrException> failure) implements VrClient {

	/**
	 * The client on a witness, which rejects all calls. The rejection is not retryable,
	 * because a witness never serves calls.
	 */
	static final VrClient WITNESS = new RefusingClient(() -> new CommandRejectedException(
			"This instance is a witness (vr.mode=witness), which serves no commands, queries, locks or sessions. "
					+ "Make the call on a full member or in a client, and switch this code off on the witness",
			CommandRejectedException.Reason.OTHER));

	@Override
	public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
		return CompletableFuture.failedFuture(this.failure.get());
	}

	@Override
	public CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber,
			Duration timeout) {
		return CompletableFuture.failedFuture(this.failure.get());
	}

}
