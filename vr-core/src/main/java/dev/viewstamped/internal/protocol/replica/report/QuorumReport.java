package dev.viewstamped.internal.protocol.replica.report;

import dev.viewstamped.internal.protocol.model.Obstacle;

/**
 * Report on how many members are in contact and how many are needed. A replication quorum
 * is enough to serve only if it includes the primary. Without the primary, the members
 * have to change the view first.
 *
 * @param replication the size of a replication quorum
 * @param viewChange the size of a view-change quorum
 * @param reachable the number of participating members that sent a message within the
 * view-change timeout, including this replica
 * @param primaryInContact whether this replica is normal, and is the primary or is in
 * contact with it
 * @param obstacle why this replica does not acknowledge entries
 */
public record QuorumReport(int replication, int viewChange, int reachable, boolean primaryInContact,
		Obstacle obstacle) {

	public QuorumReport(int replication, int viewChange, int reachable, boolean primaryInContact) {
		this(replication, viewChange, reachable, primaryInContact, Obstacle.NONE);
	}

	/**
	 * Create a report for a group in which both quorums have the same size, so that the
	 * contact with the primary makes no difference.
	 */
	public QuorumReport(int quorum, int reachable) {
		this(quorum, quorum, reachable, false);
	}

	QuorumReport withoutPrimary(int newReachable) {
		return new QuorumReport(this.replication, this.viewChange, newReachable, false);
	}

	/**
	 * Return how many more members must be in contact before the group can serve.
	 */
	public int missing() {
		return Math.max(0, (this.primaryInContact ? this.replication : this.viewChange) - this.reachable);
	}

	/**
	 * Return how many more members may fail, whichever they are, before the group stops.
	 */
	public int toleratedFailures() {
		return Math.max(0, this.reachable - Math.max(this.replication, this.viewChange));
	}

	public boolean hasQuorum() {
		return missing() == 0;
	}

	/**
	 * Return whether enough members are in contact to start a view.
	 */
	public boolean canChangeView() {
		return this.reachable >= this.viewChange;
	}

}
