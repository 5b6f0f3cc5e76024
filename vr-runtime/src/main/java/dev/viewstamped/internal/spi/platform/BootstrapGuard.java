package dev.viewstamped.internal.spi.platform;

/**
 * Prevents a replica from bootstrapping a new, empty group when an external record shows
 * that the group already existed. When all members start without state, none of them can
 * distinguish a new group from one that has lost its state.
 */
@FunctionalInterface
public interface BootstrapGuard {

	/**
	 * Return whether this guard allows the replica to take part in bootstrapping a new,
	 * empty group. May block for a few seconds. This is called once, when the replica is
	 * created, and never with discovery.
	 * @return {@code false} if a group already existed
	 */
	boolean mayBootstrap();

	/**
	 * Return whether a new group may form without {@code vr.bootstrap-date}, if
	 * {@code vr.bootstrap} is unset.
	 * @param byDefault the answer without this guard
	 */
	default boolean permitsBootstrap(boolean byDefault) {
		return byDefault;
	}

	/**
	 * Return whether this guard is certain to know of any earlier group. If so, a replica
	 * that may bootstrap need not first wait to hear from members of such a group.
	 */
	default boolean isAuthoritative() {
		return false;
	}

	/**
	 * Return whether the application may accept traffic. A guard refuses traffic until it
	 * has recorded the newly formed group. Without that record, it could not detect that
	 * all members have lost their state, including acknowledged commands.
	 */
	default boolean admitsTraffic(ReplicaView replica) {
		return true;
	}

}
