package dev.viewstamped.internal.protocol.replica.core;

import java.util.Arrays;

/**
 * Sizes of quorums, computed from the size of the group: any two quorums of a group have
 * a member in common, for even sizes too.
 *
 * @param size number of members: the paper's K
 */
public record Quorums(int size) {

	/**
	 * How many members must agree to commit, to change the view and to confirm it.
	 */
	public int needed() {
		return this.size / 2 + 1;
	}

	/**
	 * How many others must answer a member that recovers: as many as have a member in
	 * common with each quorum. That is half of the members where their number is even,
	 * and so less than a quorum.
	 */
	public int neededOthersToRecover() {
		return Math.min(this.size - needed() + 1, this.size - 1);
	}

	/**
	 * The greatest value that a quorum has reached.
	 * @param values what each member has reached; the array is reordered
	 */
	public long reachedByQuorum(long[] values) {
		Arrays.sort(values);
		return values[values.length - needed()];
	}

}
