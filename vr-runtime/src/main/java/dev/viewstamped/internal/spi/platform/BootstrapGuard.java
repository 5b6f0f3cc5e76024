package dev.viewstamped.internal.spi.platform;

import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;

/**
 * Prevents a replica from bootstrapping a new, empty group when an external record shows
 * that the group already existed. When all members start without state, none of them can
 * distinguish a new group from one that has lost its state.
 */
@FunctionalInterface
public interface BootstrapGuard {

	/**
	 * Return whether this guard allows the replica to take part in bootstrapping a new,
	 * empty group. Called once, when the replica is created, and may block for a few
	 * seconds. With discovery, it is called after each round of probes that finds no
	 * group instead.
	 * @return {@code false} if a group already existed
	 */
	boolean mayBootstrap();

	/**
	 * Return whether this guard is authoritative, meaning that no member can know of a
	 * group that the guard does not. If so, the replica does not wait for other members
	 * that might know of one.
	 * @return {@code false} by default
	 */
	default boolean isAuthoritative() {
		return false;
	}

	/**
	 * Return whether this guard allows the replica to accept traffic. If commands were
	 * acknowledged before the guard recorded a new group, and all members then lost their
	 * state, the loss would go undetected.
	 * @param replica the replica's report
	 */
	default boolean admitsTraffic(ReplicaReport replica) {
		return true;
	}

}
