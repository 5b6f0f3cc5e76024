package dev.viewstamped.simulator.search;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * A state of each replica, the messages that may arrive, what may still happen, and what
 * was seen so far.
 *
 * @param members the replicas
 * @param messages the messages
 * @param left how many submissions, restarts, heartbeats and time-outs are left
 * @param witness what must not be taken back
 * @param witnessNumber the same number for the same witness
 * @param depth steps from the start
 * @param node where the way to this world is written down
 */
record World(LocalState[] members, MessageSet messages, int[] left, Witness witness, int witnessNumber, int depth,
		int node) {

	static final int SUBMISSIONS = 0;

	static final int RESTARTS = 1;

	static final int HEARTBEATS = 2;

	static final int TIMEOUTS = 3;

	/**
	 * What may still be spent when one of a kind was.
	 */
	int[] leftAfter(int kind) {
		int[] result = this.left.clone();
		result[kind]--;
		return result;
	}

	/**
	 * The world without what may still happen in it.
	 */
	Key key() {
		int[] members = new int[this.members.length];
Arrays.setAll(members, (member) -> this.members[member].number());
return new Key(members, this.witnessNumber);
	}

	/**
	 * Differs where worlds differ in their replicas or in what was seen.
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
