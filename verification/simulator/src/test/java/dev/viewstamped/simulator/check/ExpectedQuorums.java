package dev.viewstamped.simulator.check;

import dev.viewstamped.internal.protocol.model.Configuration;

/**
 * The quorum sizes that the checks and the faults assume. They are derived from the
 * intersections that safety needs, and share no code with the replicas.
 *
 * @param size the number of members
 * @param limit the limit of the replication quorum, or 0 for none
 */
public record ExpectedQuorums(int size, int limit) {

	static ExpectedQuorums of(Configuration configuration) {
		return new ExpectedQuorums(configuration.size(), configuration.replicationQuorumMax());
	}

	public int majority() {
		return this.size / 2 + 1;
	}

	public int replication() {
		return (this.limit == 0) ? majority() : Math.min(this.limit, this.size - majority() + 1);
	}

	public int viewChange() {
		return Math.max(majority(), this.size - replication() + 1);
	}

	/**
	 * Return how many members may be down or without state, whichever they are.
	 */
	public int toleratedFailures() {
		return this.size - viewChange();
	}

}
