package dev.viewstamped.internal.protocol.replica.core;

import java.util.Arrays;

import dev.viewstamped.internal.protocol.model.Configuration;

/**
 * The quorum sizes of one configuration. There is no single quorum, so each caller
 * chooses the one that its decision rests on. Every view-change quorum intersects every
 * replication quorum and every recovery quorum, and two recovery quorums of one member
 * intersect. Two replication quorums need not intersect.
 *
 * @param size the number of members (K in the paper)
 * @param replication how many members must have an entry to commit it, confirm a view or
 * grant a lease, including the primary
 * @param viewChange how many members must take part to start a view
 * @param majority more than half of the members, for decisions in which members outvote
 * each other
 */
public record Quorums(int size, int replication, int viewChange, int majority) {

	public Quorums(Configuration configuration) {
		this(configuration.size(), configuration.replicationQuorum(), configuration.viewChangeQuorum(),
				configuration.majority());
	}

	/**
	 * Return how many other members must respond to a recovering member: half of the
	 * group, rounded up. Any two such sets overlap, so two restarts of a member cannot
	 * choose the same incarnation number.
	 */
	public int neededOthersToRecover() {
		return Math.min((this.size + 1) / 2, this.size - 1);
	}

	/**
	 * Return the greatest value that a replication quorum has reached.
	 * @param values the value that each member has reached (sorted in place)
	 */
	public long reachedByReplicationQuorum(long[] values) {
		return reachedBy(this.replication, values);
	}

	/**
	 * Return the greatest value that a majority has reached.
	 * @param values the value that each member has reached (sorted in place)
	 */
	public long reachedByMajority(long[] values) {
		return reachedBy(this.majority, values);
	}

	private static long reachedBy(int members, long[] values) {
		Arrays.sort(values);
		return values[values.length - members];
	}

}
