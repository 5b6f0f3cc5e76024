package dev.viewstamped.internal.protocol.replica.port;

import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * Lists all instances that exist, according to the platform that runs them. Unlike an
 * answer from DNS, the list proves that any other instance is gone.
 */
@FunctionalInterface
public interface InstanceInventory {

	/**
	 * List the instances by asking the platform and then each instance, without any
	 * cache. This blocks.
	 * @throws RuntimeException if the platform does not answer
	 */
	Set<Instance> take();

	/**
	 * An instance that may be running.
	 *
	 * @param address its address, or its name if it has no address yet
	 * @param waitingProcess the ID of its process if that process has just reported that
	 * it has neither state nor a member ID. A forced recovery need not ask such an
	 * instance
	 * @param replica its replica, if it has just reported one with state
	 */
	record Instance(String address, @Nullable UUID waitingProcess, @Nullable ListedReplica replica) {
	}

	/**
	 * A replica with state, which the survivor's log need not name.
	 *
	 * @param stopped whether it only keeps its state, and so cannot vote
	 */
	record ListedReplica(UUID groupId, int memberId, boolean stopped) {
	}

}
