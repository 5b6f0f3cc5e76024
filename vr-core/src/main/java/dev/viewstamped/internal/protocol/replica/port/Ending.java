package dev.viewstamped.internal.protocol.replica.port;

import dev.viewstamped.internal.protocol.model.GroupLocation;

/**
 * Why an incarnation of a replica cannot go on, although another one can. The process
 * asks for it after every input.
 */
public sealed interface Ending {

	/**
	 * The group is in an epoch that started with another incarnation or without this
	 * replica, or this incarnation has no state with which to enter it.
	 *
	 * @param location where the group is now
	 */
	record Relocated(GroupLocation location) implements Ending {
	}

	/**
	 * The successor of the replica's group has admitted this process as a standby, under
	 * the same ID.
	 *
	 * @param location where the successor is
	 */
	record Readmitted(GroupLocation location) implements Ending {
	}

	/**
	 * A forced recovery at this replica has built a group, which the next incarnation
	 * starts.
	 */
	record Recovered(Successor successor) implements Ending {
	}

}
