package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReadToken;
import dev.viewstamped.internal.handler.execution.PartialResult;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Sends the application's calls to the groups that own their partitions. A call's timeout
 * covers all of its requests together. Implementations are thread-safe.
 */
public interface PartitionRouter {

	/**
	 * Return a router for which one group owns all partitions.
	 */
	static PartitionRouter to(VrClient group) {
		return new OneGroupRouter(group);
	}

	/**
	 * Return whether this process knows of more than one group.
	 */
	boolean hasSeveralGroups();

	/**
	 * Ask a group whether the application has other groups besides it.
	 * @return the answer, or a failure as {@link VrClient#query} describes it
	 */
	CompletableFuture<Boolean> isOneOfSeveral(VrClient group);

	/**
	 * Execute a command at the lowest-numbered group that it involves.
	 * @param blocking whether the caller only blocks on the future
	 * @param awaited whether the caller waits beyond the timeout
	 * @return the reply, or a failure as {@link VrClient#submit} describes it
	 */
	CompletableFuture<Reply> submit(Footprint footprint, byte[] payload, Duration timeout, boolean blocking,
			BooleanSupplier awaited);

	/**
	 * Run a query at the group that owns all of its partitions. If they span groups, run
	 * it as a read-only transaction.
	 * @param consistency the consistency. A causal read with the token of another group
	 * is linearizable
	 * @param token the token of a causal read
	 * @param blocking whether the caller only blocks on the future
	 */
	CompletableFuture<QueryReply> query(Footprint footprint, byte[] payload, Consistency consistency,
			@Nullable ReadToken token, Duration timeout, boolean blocking);

	/**
	 * Run a query on every slot exactly once.
	 * @return the results of the handler
	 */
	CompletableFuture<List<byte[]>> queryAll(byte[] payload, Duration timeout);

	/**
	 * Run one page of {@code queryAllInPages}: query as many of the slots that have not
	 * been read yet as fit into a page.
	 * @param unread the slots to choose from
	 * @return the result of the handler, and the slots that it has seen
	 */
	CompletableFuture<PartialResult> queryPage(byte[] payload, BitSet unread, Duration timeout);

}
