package dev.viewstamped.internal.service.partition;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.service.partition.GroupMessage.Drain;
import dev.viewstamped.internal.service.partition.GroupMessage.Pause;
import dev.viewstamped.internal.service.partition.GroupMessage.Resume;
import org.jspecify.annotations.Nullable;

/**
 * The operations on several groups that an operator or a backup requests. The futures
 * fail with a {@link VrException}, which is a {@link CommandRejectedException} if the
 * group has refused. Thread-safe.
 */
public final class GroupAdmin {

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private final Topology topology;

	private final GroupLinks links;

	private final GroupCodec codec;

	/**
	 * Create an instance.
	 * @param topology the known groups
	 * @param links the links to all groups
	 * @param mac computes a MAC with the members' secret
	 */
	public GroupAdmin(Topology topology, GroupLinks links, UnaryOperator<byte[]> mac) {
		this.topology = topology;
		this.links = links;
		this.codec = new GroupCodec(mac);
	}

	/**
	 * Start to move all slots away from the highest group, which then retires.
	 * @param number the number of that group
	 * @return the directory in which it is draining
	 */
	public CompletableFuture<Directory> drain(int number) {
		return send(this.links.first(), null, new Drain(number))
			.whenComplete((directory, failure) -> this.topology.refresh());
	}

	/**
	 * Stop a group from starting transactions and moves. Once all groups are paused, a
	 * state of each for which {@link #cutOf} returns the ID is part of one cut. The
	 * request must not be repeated with the same ID, because a late one could follow a
	 * resumption.
	 * @param group the group
	 * @param cut a new ID for the cut
	 * @param maxTime the time after which the group resumes by itself
	 * @return completes when the pause is committed
	 */
	public CompletableFuture<Boolean> pause(GroupEntry group, UUID cut, Duration maxTime) {
		return send(this.links.to(group), group.id(), new Pause(cut, maxTime.toMillis()));
	}

	/**
	 * End a pause.
	 * @param group the group
	 * @param cut the ID of the cut
	 * @return whether the group was still paused for it
	 */
	public CompletableFuture<Boolean> resume(GroupEntry group, UUID cut) {
		return send(this.links.to(group), group.id(), new Resume(cut));
	}

	/**
	 * Return the cut that a state can be part of.
	 * @param state returns a tree by its name
	 * @return the ID, or {@code null} if the state is not paused or has a lock or a
	 * decision
	 */
	public static @Nullable UUID cutOf(Function<String, Tree> state) {
		return new GroupState(state, 0, null, null).cut();
	}

	private <R> CompletableFuture<R> send(GroupLink link, @Nullable UUID to, GroupMessage<R> message) {
		return link.settlements()
			.submit(this.codec.encode(to, message), TIMEOUT)
			.thenApply((reply) -> GroupCodec.decodeReply(message, reply.result()));
	}

}
