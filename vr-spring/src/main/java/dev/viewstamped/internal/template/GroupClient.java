package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReadToken;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls to one group. A causal read (VR Revisited §6.3.2) is sent with the
 * op-number from the caller's token, so that the result is at least that recent.
 * Op-numbers from another group are meaningless, so the group's ID is checked first,
 * unless it is already known to match the token. If the IDs differ and the application
 * has several groups, the query is sent again as a linearizable one.
 */
final class GroupClient {

	private final VrClient client;

	private final PartitionRouter partitions;

	private volatile @Nullable UUID knownGroup;

	GroupClient(VrClient client, PartitionRouter partitions) {
		this.partitions = partitions;
		this.client = client;
	}

	/**
	 * Send a command.
	 * @param blocking whether the caller only blocks on the future
	 * @param awaited whether the caller waits beyond the timeout
	 */
	CompletableFuture<Reply> submit(byte[] command, Duration timeout, boolean blocking, BooleanSupplier awaited) {
		return client(blocking).submit(command, timeout, awaited);
	}

	/**
	 * Send a query.
	 * @param name the name of the query. One of the library's own queries fails if its
	 * read token is from another group, which tells the caller that the group was
	 * recreated
	 * @param after the position that the replica must have reached, if any
	 * @param blocking whether the caller only blocks on the future
	 */
	CompletableFuture<QueryReply> query(String name, byte[] query, Consistency consistency, @Nullable ReadToken after,
			Duration timeout, boolean blocking) {
		if (consistency == Consistency.CAUSAL && after != null) {
			return read(name, query, after, after.groupId().equals(this.knownGroup) ? after.opNumber() : 0, timeout);
		}
		return client(blocking).query(query, consistency, (after != null) ? after.opNumber() : 0, timeout);
	}

	private VrClient client(boolean blocking) {
		return blocking ? this.client.waiting() : this.client;
	}

	private CompletableFuture<QueryReply> read(String name, byte[] query, ReadToken token, long afterOpNumber,
			Duration timeout) {
		return send(query, afterOpNumber, timeout).thenCompose((response) -> {
			if (!isComparable(response, token)) {
				return readWithoutToken(name, query, timeout, otherGroup(response, token));
			}
			boolean recentEnough = Math.max(afterOpNumber, response.opNumber()) >= token.opNumber();
			return recentEnough ? CompletableFuture.completedFuture(response)
					: read(name, query, token, token.opNumber(), timeout);
		});
	}

	/**
	 * Handle a query whose token is from another group. That is an error, unless it is a
	 * query of an application that has several groups.
	 */
	private CompletableFuture<QueryReply> readWithoutToken(String name, byte[] query, Duration timeout,
			IllegalArgumentException error) {
		if (name.startsWith(LibraryNames.PREFIX) && !name.equals(LocalReads.NAME)) {
			return CompletableFuture.failedFuture(error);
		}
		return this.partitions.isOneOfSeveral(this.client)
			.thenCompose((several) -> several ? this.client.query(query, Consistency.LINEARIZABLE, 0, timeout)
					: CompletableFuture.failedFuture(error));
	}

	private CompletableFuture<QueryReply> send(byte[] query, long afterOpNumber, Duration timeout) {
		return this.client.query(query, Consistency.CAUSAL, afterOpNumber, timeout)
			.whenComplete((response, _) -> this.knownGroup = (response != null) ? response.groupId() : null);
	}

	private static boolean isComparable(QueryReply response, ReadToken token) {
		return token.equals(ReadToken.NOTHING_SEEN) || response.groupId().equals(token.groupId());
	}

	private static IllegalArgumentException otherGroup(QueryReply response, ReadToken token) {
		return new IllegalArgumentException(("The read token belongs to group %s, but group %s responded. "
				+ "The group was recreated after the token was issued. Read without the token")
			.formatted(Header.format(token.groupId()), Header.format(response.groupId())));
	}

}
