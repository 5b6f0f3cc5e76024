package dev.viewstamped.internal.protocol.replica.report;

import dev.viewstamped.internal.protocol.model.GroupLocation;

/**
 * The reason why a replica's incarnation must be replaced by a new one. The process
 * checks for an ending after every input.
 */
public sealed interface Ending {

	/**
	 * The replica must recover or join again, because the group's epoch does not list
	 * this incarnation, or this incarnation has no state with which to enter it.
	 *
	 * @param location where the group is now
	 */
	record Relocated(GroupLocation location) implements Ending {
	}

	/**
	 * The group that a forced recovery created has admitted this process as a standby,
	 * under its old ID.
	 *
	 * @param location the location of the new group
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
