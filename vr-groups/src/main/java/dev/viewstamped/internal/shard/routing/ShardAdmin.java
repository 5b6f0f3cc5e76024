package dev.viewstamped.internal.shard.routing;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardCodec;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardMessage;
import dev.viewstamped.internal.shard.model.ShardMessage.Drain;
import dev.viewstamped.internal.shard.model.ShardMessage.FeatureQuery;
import dev.viewstamped.internal.shard.model.ShardMessage.Pause;
import dev.viewstamped.internal.shard.model.ShardMessage.Resume;
import dev.viewstamped.internal.shard.model.ShardState;
import org.jspecify.annotations.Nullable;

/**
 * The operations on several groups that an operator or a feature requests. The futures
 * fail with a {@link VrException}, which is a {@link CommandRejectedException} if the
 * group has refused. Thread-safe.
 */
public final class ShardAdmin {

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private final Topology topology;

	private final ShardLinks links;

	private final ShardCodec codec;

	public ShardAdmin(Topology topology, ShardLinks links, ShardCodec.Mac mac) {
		this.topology = topology;
		this.links = links;
		this.codec = new ShardCodec(mac);
	}

	/**
	 * Start to move all slots away from the highest group, which then retires.
	 */
	public CompletableFuture<GroupDirectory> drain(int number) {
		return send(this.links.first(), null, new Drain(number)).whenComplete((_, _) -> this.topology.refresh());
	}

	/**
	 * Stop a group from starting transactions and moves. Once all groups are paused,
	 * their states for which {@link #cutOf} returns the given ID form a consistent backup
	 * (a <em>cut</em>). Never repeat the request with the same ID, because a delayed
	 * duplicate could pause a group that has already resumed.
	 * @param cut a new ID for the cut
	 * @param maxTime the time after which the group resumes by itself
	 * @return completes when the pause is committed
	 */
	public CompletableFuture<Boolean> pause(ShardEntry group, UUID cut, Duration maxTime) {
		return send(this.links.to(group), group.id(), new Pause(cut, maxTime.toMillis()));
	}

	/**
	 * Let a group that was paused for a backup take part in transactions again.
	 * @return whether the group was still paused for the backup with the given ID
	 */
	public CompletableFuture<Boolean> resume(ShardEntry group, UUID cut) {
		return send(this.links.to(group), group.id(), new Resume(cut));
	}

	/**
	 * Send a library feature's query to a group. It is linearizable only so that
	 * successive queries reach the same replica, the primary. With stale consistency, the
	 * client would switch to another replica whenever an answer is late.
	 */
	public CompletableFuture<byte[]> query(ShardEntry group, byte[] query) {
		FeatureQuery message = new FeatureQuery(query);
		return this.links.to(group)
			.settlements()
			.query(this.codec.encode(group.id(), message), Consistency.LINEARIZABLE, 0, TIMEOUT)
			.thenApply((reply) -> ShardCodec.decodeReply(message, reply.result()));
	}

	/**
	 * Return the ID of the backup of all groups (the cut) that a state can be part of.
	 * @param state returns a tree by its name
	 * @return the ID, or {@code null} if the state is not paused or has a lock or a
	 * decision
	 */
	public static @Nullable UUID cutOf(Function<String, Tree> state) {
		return new ShardState(state, 0, null, null).cut();
	}

	private <R> CompletableFuture<R> send(ShardLink link, @Nullable UUID to, ShardMessage<R> message) {
		return link.settlements()
			.submit(this.codec.encode(to, message), TIMEOUT)
			.thenApply((reply) -> ShardCodec.decodeReply(message, reply.result()));
	}

}
