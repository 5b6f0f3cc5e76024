package dev.viewstamped.internal.service.partition;

import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.service.execution.ServiceStateMachine;

/**
 * What the parts of a {@link GroupMember} share.
 *
 * @param service the replica's service
 * @param local the replica's group
 * @param links the links to all groups
 * @param topology where the slots probably are
 * @param messenger sends messages to any group
 * @param statistics the counters
 * @param commandTimeout the value of {@code vr.limits.command-time}
 * @param nanoTime the monotonic clock
 * @param random the source of IDs, which is used only on the loop
 */
record GroupContext(ServiceStateMachine service, LocalGroup local, GroupLinks links, Topology topology,
		Messenger messenger, GroupStatistics statistics, Duration commandTimeout, LongSupplier nanoTime,
		RandomGenerator random) {

	long nowNanos() {
		return this.nanoTime.getAsLong();
	}

	UUID newId() {
		return new UUID(this.random.nextLong(), this.random.nextLong());
	}

	/**
	 * Return the ID of a group that is a member of its directory.
	 */
	UUID groupId() {
		return Objects.requireNonNull(this.local.id());
	}

}
