package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReadToken;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.PartialResult;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import org.jspecify.annotations.Nullable;

/**
 * {@link PartitionRouter} that knows only one group.
 */
final class OneGroupRouter implements PartitionRouter {

	private final GroupClient group;

	OneGroupRouter(VrClient group) {
		this.group = new GroupClient(group, this);
	}

	@Override
	public boolean hasSeveralGroups() {
		return false;
	}

	@Override
	public CompletableFuture<Boolean> isOneOfSeveral(VrClient other) {
		return CompletableFuture.completedFuture(false);
	}

	@Override
	public CompletableFuture<Reply> submit(Footprint footprint, byte[] payload, Duration timeout, boolean blocking,
			BooleanSupplier awaited) {
		return this.group.submit(payload, timeout, blocking, awaited)
			.thenApply((reply) -> unlessDeferred(reply, reply.result()));
	}

	@Override
	public CompletableFuture<QueryReply> query(Footprint footprint, byte[] payload, Consistency consistency,
			@Nullable ReadToken token, Duration timeout, boolean blocking) {
		return this.group.query(PayloadMapper.nameOf(payload), payload, consistency, token, timeout, blocking)
			.thenApply((reply) -> unlessDeferred(reply, reply.result()));
	}

	/**
	 * A group defers a call only if the application has several groups.
	 */
	private static <T> T unlessDeferred(T reply, byte[] result) {
		if (Deferral.in(result) != null) {
			throw new CommandRejectedException("The call was not executed, because the application has several groups. "
					+ "Add the module 'dev.viewstamped:vr-groups' to this client", false);
		}
		return reply;
	}

	@Override
	public CompletableFuture<List<byte[]>> queryAll(byte[] payload, Duration timeout) {
		throw missingModule();
	}

	@Override
	public CompletableFuture<PartialResult> queryPage(byte[] payload, BitSet unread, Duration timeout) {
		throw missingModule();
	}

	private static IllegalStateException missingModule() {
		return new IllegalStateException("A query of all partitions needs the module 'dev.viewstamped:vr-groups'");
	}

}
