package dev.viewstamped.internal.shard.member;

import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.shard.model.ShardMessage.Commit;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.shard.routing.ShardLinks;
import dev.viewstamped.internal.shard.routing.Topology;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies that the components of a {@code ShardMember} share.
 *
 * @param service the replica's service
 * @param local the replica's group
 * @param links the links to all groups
 * @param topology the estimate of which group owns each slot
 * @param messenger sends messages to any group
 * @param statistics the counters
 * @param commandTimeout the value of {@code vr.limits.command-time}
 * @param nanoTime the monotonic clock
 * @param random the source of IDs, which is used only on the loop
 */
public record ShardContext(ServiceStateMachine service, LocalShard local, ShardLinks links, Topology topology,
		Messenger messenger, ShardStatistics statistics, Duration commandTimeout, LongSupplier nanoTime,
		RandomGenerator random) {

	/** The command size that the largest {@link Lock} and {@link Commit} need. */
	private static final int MIN_COMMAND_BYTES = 1024 * 1024;

	/**
	 * Check that this replica's configuration lets it apply the changes that another
	 * group makes to its partitions.
	 * @return the reason why it cannot, or {@code null} if it can
	 */
	public @Nullable Deferral obstacleToForeignChanges(ShardState head) {
		if (this.service.maxCommandBytes() < MIN_COMMAND_BYTES) {
			return Deferral
				.busy("vr.limits.command-size is below 1MB in group %s. Raise it there".formatted(this.local.number()));
		}
		String map = this.service.maps().findMisdeclared(head::tree);
		return (map != null)
				? Deferral.busy(("the map '%s' is declared with partitionedMap(), but group %s has entries that "
						+ "were stored by map(). Restore that declaration")
					.formatted(map, this.local.number()))
				: null;
	}

	public long nowNanos() {
		return this.nanoTime.getAsLong();
	}

	public UUID newId() {
		return new UUID(this.random.nextLong(), this.random.nextLong());
	}

	/**
	 * Return the ID of the local group, which must already be listed in the directory.
	 */
	public UUID groupId() {
		return Objects.requireNonNull(this.local.id());
	}

}
