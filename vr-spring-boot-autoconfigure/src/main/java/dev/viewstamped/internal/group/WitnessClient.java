package dev.viewstamped.internal.group;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;

/**
 * The client that an application finds on a witness. It rejects every call, for a reason
 * that is not retryable, so that no caller waits for what a witness never serves.
 */
final class WitnessClient implements VrClient {

	@Override
	public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
		return reject();
	}

	@Override
	public CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber,
			Duration timeout) {
		return reject();
	}

	private static <T> CompletableFuture<T> reject() {
		return CompletableFuture.failedFuture(new CommandRejectedException(
				"This instance is a witness (vr.mode=witness), which serves no commands, queries, locks or sessions. "
						+ "Make the call on a full member or in a client, and switch this code off on the witness",
				CommandRejectedException.Reason.OTHER));
	}

}
