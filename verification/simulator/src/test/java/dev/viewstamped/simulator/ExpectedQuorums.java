package dev.viewstamped.simulator;

import dev.viewstamped.internal.protocol.model.Configuration;

/**
 * The quorum sizes that the checks and the faults assume. They are derived from the
 * intersections that safety needs, and share no code with the replicas.
 *
 * @param size the number of members
 * @param limit the limit of the replication quorum, or 0 for none
 */
record ExpectedQuorums(int size, int limit) {

	static ExpectedQuorums of(Configuration configuration) {
		return new ExpectedQuorums(configuration.size(), configuration.replicationQuorumMax());
	}

	int majority() {
		return this.size / 2 + 1;
	}

	int replication() {
		return (this.limit == 0) ? majority() : Math.min(this.limit, this.size - majority() + 1);
	}

	int viewChange() {
		return Math.max(majority(), this.size - replication() + 1);
	}

	/**
	 * Return how many members may be down or without state, whichever they are.
	 */
	int toleratedFailures() {
		return this.size - viewChange();
	}

}
