package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReadToken;
import dev.viewstamped.internal.handler.execution.PartialResult;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.spi.CallRetry;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;

/**
 * Decides which group receives a call. A call of the application goes to the owners of
 * its partitions. A call of the library goes to the local group, or to group 0 if it is
 * declared with {@link UsesGlobalState}.
 */
public final class CallRouter {

	private final GroupClient local;

	private final GroupClient first;

	private final PartitionRouter partitions;

	private final BooleanSupplier tracksGroups;

	/**
	 * Create a router that sends every call to the same group.
	 */
	public CallRouter(VrClient group) {
		this(group, group, PartitionRouter.to(group), () -> false);
	}

	/**
	 * Create a router for an application that may have several groups.
	 * @param local the client of the group of this process
	 * @param first the client of group 0, which may be the same
	 * @param tracksGroups whether this process tracks the other groups. Until it does, a
	 * call without partition keys runs no code of the partition router
	 */
	public CallRouter(VrClient local, VrClient first, PartitionRouter partitions, BooleanSupplier tracksGroups) {
		this.local = new GroupClient(local, partitions);
		this.first = (first != local) ? new GroupClient(first, partitions) : this.local;
		this.partitions = partitions;
		this.tracksGroups = tracksGroups;
	}

	CompletableFuture<Reply> submit(Call call, Footprint footprint, byte[] payload, Duration timeout,
			boolean blocking) {
		Function<BooleanSupplier, CompletableFuture<Reply>> command = (awaited) -> dependsOnPartitions(call)
				? this.partitions.submit(footprint, payload, timeout, blocking, awaited)
				: groupOf(call).submit(payload, timeout, blocking, awaited);
		return blocking ? CallRetry.send(timeout, command) : command.apply(() -> false);
	}

	CompletableFuture<QueryReply> query(Call call, Footprint footprint, byte[] payload, Consistency consistency,
			@Nullable ReadToken after, Duration timeout, boolean blocking) {
		return dependsOnPartitions(call)
				? this.partitions.query(footprint, payload, consistency, after, timeout, blocking)
				: groupOf(call).query(call.name(), payload, consistency, after, timeout, blocking);
	}

	CompletableFuture<List<byte[]>> queryAll(byte[] payload, Duration timeout) {
		return this.partitions.queryAll(payload, timeout);
	}

	CompletableFuture<PartialResult> queryPage(byte[] payload, BitSet unread, Duration timeout) {
		return this.partitions.queryPage(payload, unread, timeout);
	}

	GroupClient local() {
		return this.local;
	}

	/**
	 * Return whether a call of one of the library's own handlers goes to the group of
	 * this process.
	 */
	boolean isLocal(Call call) {
		return groupOf(call) == this.local;
	}

	private boolean dependsOnPartitions(Call call) {
		boolean severalGroups = this.tracksGroups.getAsBoolean() && this.partitions.hasSeveralGroups();
		return call.type().partitions().hasKeys() || (severalGroups && !call.name().startsWith(LibraryNames.PREFIX));
	}

	private GroupClient groupOf(Call call) {
		return call.type().partitions().usesGlobalState() ? this.first : this.local;
	}

}
