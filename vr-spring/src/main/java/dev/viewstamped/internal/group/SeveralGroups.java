package dev.viewstamped.internal.group;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.runtime.CallAllowance;
import dev.viewstamped.internal.runtime.NodeRuntime;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.template.PartitionRouter;
import dev.viewstamped.internal.thread.GroupThreads;

/**
 * What a {@link ReplicaGroup} knows of the other groups of its application. The
 * experimental module {@code vr-groups} implements it, and {@link OneGroup} stands in
 * without that module.
 */
public interface SeveralGroups {

	/**
	 * Check the application's maps, once all of them are declared.
	 * @throws StartupException if they do not suit the settings
	 */
	void register();

	/**
	 * Connect to the other groups, once the runtime of the local group has started.
	 */
	default void start() {
	}

	/**
	 * Close the connections without waiting for any group. May be called repeatedly.
	 */
	default void stop(Duration timeout) {
	}

	/**
	 * Start tracking which groups exist. A client does so only on demand.
	 */
	default void follow() {
	}

	/**
	 * Return whether this process tracks the groups, which it does once it uses
	 * partitions.
	 */
	default boolean isActive() {
		return false;
	}

	/**
	 * Return all groups, or an empty list if only one is known.
	 */
	default List<Group> groups() {
		return List.of();
	}

	/**
	 * Return the number of the group that last reported owning a slot, or else 0.
	 */
	default int ownerOf(int slot) {
		return 0;
	}

	/**
	 * Register a listener for changes of the {@link #groups()}.
	 * @param listener is called on any thread, and must not block
	 */
	default void addListener(Runnable listener) {
	}

	/**
	 * Return the client of group 0, which has the global state.
	 */
	VrClient first();

	PartitionRouter router();

	/**
	 * One of the groups.
	 *
	 * @param number its number, which a later group can reuse
	 * @param id its ID
	 * @param client supplies a client that works for as long as the group is listed
	 */
	record Group(int number, UUID id, Supplier<VrClient> client) {
	}

	/**
	 * The parts of the local group that exist before its {@link SeveralGroups}.
	 *
	 * @param client the client of the local group
	 */
	record LocalGroup(GroupSettings settings, ServiceStateMachine service, NodeRuntime runtime, VrClient client,
			CallAllowance allowance, Time time, GroupThreads threads) {
	}

	/**
	 * Creates an instance while a group is built.
	 */
	@FunctionalInterface
	interface Factory {

		SeveralGroups create(LocalGroup local);

	}

}
