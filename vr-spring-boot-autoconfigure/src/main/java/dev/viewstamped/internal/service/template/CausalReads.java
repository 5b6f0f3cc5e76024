package dev.viewstamped.internal.service.template;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReadToken;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.QueryReply;
import org.jspecify.annotations.Nullable;

/**
 * Client side of causal reads (VR Revisited §6.3.2). Sends a query with the op-number
 * from the caller's token, so that the result is at least that recent. Op-numbers from
 * another group are meaningless, so the group's ID is checked first, unless it is already
 * known to match the token.
 */
final class CausalReads {

	private final VrClient client;

	private final Duration timeout;

	private volatile @Nullable UUID knownGroup;

	CausalReads(VrClient client, Duration timeout) {
		this.client = client;
		this.timeout = timeout;
	}

	CompletableFuture<QueryReply> read(byte[] query, ReadToken token) {
		if (token.groupId().equals(this.knownGroup)) {
			return send(query, token, token.opNumber());
		}
		return send(query, token, 0).thenCompose((response) -> (response.opNumber() >= token.opNumber())
				? CompletableFuture.completedFuture(response) : send(query, token, token.opNumber()));
	}

	private CompletableFuture<QueryReply> send(byte[] query, ReadToken token, long afterOpNumber) {
		return this.client.query(query, Consistency.CAUSAL, afterOpNumber, this.timeout)
			.whenComplete((response, failure) -> this.knownGroup = (response != null) ? response.groupId() : null)
			.thenApply((response) -> checkGroup(response, token));
	}

	private static QueryReply checkGroup(QueryReply response, ReadToken token) {
		if (!token.equals(ReadToken.NOTHING_SEEN) && !response.groupId().equals(token.groupId())) {
			throw new IllegalArgumentException(("The read token belongs to group %s, but group %s responded. "
					+ "The group was recreated after the token was issued. Read without the token")
				.formatted(Header.format(token.groupId()), Header.format(response.groupId())));
		}
		return response;
	}

}
