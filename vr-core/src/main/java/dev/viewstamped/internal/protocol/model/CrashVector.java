package dev.viewstamped.internal.protocol.model;

import java.util.Arrays;

/**
 * The highest known incarnation (restart count) of each member, used to discard messages
 * that a member sent before it crashed and lost its state. The responses in a quorum that
 * is used to learn state or votes must be consistent with one another's vectors (Michael,
 * Ports, Sharma, Szekeres: Recovering Shared Objects Without Stable Storage, DISC 2017).
 */
public final class CrashVector {

	private final long[] incarnations;

	private CrashVector(long[] incarnations) {
		this.incarnations = incarnations;
	}

	/**
	 * Create a vector from the given incarnations.
	 * @param incarnations the incarnations, indexed by member ID
	 */
	public static CrashVector of(long... incarnations) {
		return new CrashVector(incarnations.clone());
	}

	/**
	 * Return the known incarnation of a member.
	 * @return the incarnation, or 0 if none is known
	 */
	public long get(int memberId) {
		return (memberId < this.incarnations.length) ? this.incarnations[memberId] : 0;
	}

	/**
	 * Return the length of the vector, which is one more than its highest member ID.
	 */
	public int length() {
		return this.incarnations.length;
	}

	/**
	 * Return the element-wise maximum of this vector and another.
	 * @return the merged vector, or this instance if nothing changes
	 */
	public CrashVector merge(CrashVector other) {
		CrashVector result = this;
		for (int i = 0; i < other.incarnations.length; i++) {
			result = result.with(i, other.incarnations[i]);
		}
		return result;
	}

	/**
	 * Return a vector in which the member has at least the given incarnation.
	 * @param memberId the member ID
	 * @param incarnation the observed incarnation
	 * @return the updated vector, or this instance if it already has that incarnation or
	 * a later one
	 */
	public CrashVector with(int memberId, long incarnation) {
		if (get(memberId) >= incarnation) {
			return this;
		}
		long[] copy = Arrays.copyOf(this.incarnations, Math.max(this.incarnations.length, memberId + 1));
		copy[memberId] = incarnation;
		return new CrashVector(copy);
	}

	@Override
	public boolean equals(Object other) {
		return other instanceof CrashVector vector && Arrays.equals(this.incarnations, vector.incarnations);
	}

	@Override
	public int hashCode() {
		return Arrays.hashCode(this.incarnations);
	}

	@Override
	public String toString() {
		return Arrays.toString(this.incarnations);
	}

}
