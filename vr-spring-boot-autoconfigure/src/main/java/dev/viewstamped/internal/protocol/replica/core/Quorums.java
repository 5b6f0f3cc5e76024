package dev.viewstamped.internal.protocol.replica.core;

import java.util.Arrays;

/**
 * Quorum sizes, computed from the size of the group. Any two quorums of a group
 * intersect, even if the group's size is even.
 *
 * @param size the number of members (K in the paper)
 */
public record Quorums(int size) {

	/**
	 * Return how many members must agree to commit an entry, change the view or confirm
	 * it.
	 */
	public int needed() {
		return this.size / 2 + 1;
	}

	/**
	 * Return how many other members must respond to a recovering member, which is enough
	 * to intersect every quorum. If the group's size is even, this is half of the members
	 * and therefore less than a quorum.
	 */
	public int neededOthersToRecover() {
		return Math.min(this.size - needed() + 1, this.size - 1);
	}

	/**
	 * Return the greatest value that a quorum has reached.
	 * @param values the value that each member has reached (sorted in place)
	 */
	public long reachedByQuorum(long[] values) {
		Arrays.sort(values);
		return values[values.length - needed()];
	}

}
