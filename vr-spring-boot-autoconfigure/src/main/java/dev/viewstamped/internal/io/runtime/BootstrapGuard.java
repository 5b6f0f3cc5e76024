package dev.viewstamped.internal.io.runtime;

import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;

/**
 * Keeps a replica from bootstrapping a new, empty group when a record outside the members
 * shows that the group already existed. When all members start without state, none of
 * them can tell a new group from one that has lost its state.
 */
@FunctionalInterface
public interface BootstrapGuard {

	/**
	 * Whether this replica may take part in forming a new, empty group, as far as this
	 * guard knows. Asked once, when the replica is created; may block for some seconds.
	 * @return {@code false} if there was a group
	 */
	boolean mayForm();

	/**
	 * Whether nobody else can know of a group that this guard does not know of. If so,
	 * the replica does not wait for others that do.
	 * @return {@code false} unless overridden
	 */
	default boolean knowsAll() {
		return false;
	}

	/**
	 * Whether a replica may take traffic as far as this guard goes. If commands were
	 * acknowledged before it knows of a new group, and all members lost their state,
	 * nothing would tell of it.
	 * @param replica the replica
	 * @return {@code true} unless overridden
	 */
	default boolean admitsTraffic(ReplicaReport replica) {
		return true;
	}

}
