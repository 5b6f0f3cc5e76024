package dev.viewstamped.simulator.search;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * A global state of the search: the state of each replica, the deliverable messages, the
 * remaining budgets, and the facts observed so far.
 *
 * @param members the states of the replicas
 * @param messages the deliverable messages
 * @param left the remaining numbers of submissions, restarts, heartbeats and timeouts
 * @param witness the facts that must never be contradicted
 * @param witnessNumber a number that is equal for equal witnesses
 * @param depth the number of steps from the initial world
 * @param node the index of the last recorded step on the path to this world
 */
record World(LocalState[] members, MessageSet messages, int[] left, Witness witness, int witnessNumber, int depth,
		int node) {

	static final int SUBMISSIONS = 0;

	static final int RESTARTS = 1;

	static final int HEARTBEATS = 2;

	static final int TIMEOUTS = 3;

	/**
	 * Return the remaining budgets after one step of the given kind.
	 */
	int[] leftAfter(int kind) {
		int[] result = this.left.clone();
		result[kind]--;
		return result;
	}

	/**
	 * Return the key of this world, which excludes its messages and remaining budgets.
	 */
	Key key() {
		int[] members = new int[this.members.length];
		Arrays.setAll(members, (member) -> this.members[member].number());
		return new Key(members, this.witnessNumber);
	}

	/**
	 * Identifies a world by the states of its replicas and by its witness.
	 */
	record Key(int[] members, int witness) {

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Key key && this.witness == key.witness && Arrays.equals(this.members, key.members);
		}

		@Override
		public int hashCode() {
			int hash = this.witness;
			for (int member : this.members) {
				hash = hash * 0x9E3779B1 + member;
			}
			return hash;
		}

	}

}
