package dev.viewstamped.internal.protocol.model;

import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The highest known incarnation (restart count) of each member, used to discard messages
 * that a member sent before it crashed and lost its state. The responses in a quorum that
 * is used to learn state or votes must be consistent with one another's vectors (Michael,
 * Ports, Sharma, Szekeres: Recovering Shared Objects Without Stable Storage, DISC 2017).
 * <p>
 * Member IDs only grow, so the vector stores only the members that have restarted.
 */
public final class CrashVector {

	private static final CrashVector EMPTY = new CrashVector(new int[0], new long[0]);

	/** The members whose incarnation is not 0, in ascending order. */
	private final int[] memberIds;

	private final long[] incarnations;

	private CrashVector(int[] memberIds, long[] incarnations) {
		this.memberIds = memberIds;
		this.incarnations = incarnations;
	}

	/**
	 * Create a vector from the given incarnations.
	 * @param incarnations the incarnations, indexed by member ID
	 */
	public static CrashVector of(long... incarnations) {
		CrashVector vector = EMPTY;
		for (int memberId = 0; memberId < incarnations.length; memberId++) {
			vector = vector.with(memberId, incarnations[memberId]);
		}
		return vector;
	}

	/**
	 * Return the known incarnation of a member.
	 * @return the incarnation, or 0 if none is known
	 */
	public long get(int memberId) {
		int index = Arrays.binarySearch(this.memberIds, memberId);
		return (index >= 0) ? this.incarnations[index] : 0;
	}

	/**
	 * Return the number of members that are known to have restarted.
	 */
	public int size() {
		return this.memberIds.length;
	}

	/**
	 * Return the ID of a member that is known to have restarted.
	 * @param index its position, in ascending order of ID
	 */
	public int memberId(int index) {
		return this.memberIds[index];
	}

	/**
	 * Return the element-wise maximum of this vector and another.
	 * @return the merged vector, or this instance if nothing changes
	 */
	public CrashVector merge(CrashVector other) {
		CrashVector result = this;
		for (int i = 0; i < other.incarnations.length; i++) {
			result = result.with(other.memberIds[i], other.incarnations[i]);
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
		int[] ids = this.memberIds;
		if (get(memberId) == 0) {
			ids = Arrays.copyOf(ids, size() + 1);
			ids[size()] = memberId;
			Arrays.sort(ids);
		}
		long[] raised = new long[ids.length];
		for (int i = 0; i < ids.length; i++) {
			raised[i] = (ids[i] == memberId) ? incarnation : get(ids[i]);
		}
		return new CrashVector(ids, raised);
	}

	/**
	 * Return this vector without the given members.
	 */
	public CrashVector without(IntPredicate forgotten) {
		int[] ids = Arrays.stream(this.memberIds).filter(forgotten.negate()).toArray();
		return (ids.length == size()) ? this : new CrashVector(ids, Arrays.stream(ids).mapToLong(this::get).toArray());
	}

	@Override
	public boolean equals(Object other) {
		return other instanceof CrashVector vector && Arrays.equals(this.memberIds, vector.memberIds)
				&& Arrays.equals(this.incarnations, vector.incarnations);
	}

	@Override
	public int hashCode() {
		return 31 * Arrays.hashCode(this.memberIds) + Arrays.hashCode(this.incarnations);
	}

	@Override
	public String toString() {
		return Arrays.stream(this.memberIds).mapToObj((id) -> id + "=" + get(id)).toList().toString();
	}

}
