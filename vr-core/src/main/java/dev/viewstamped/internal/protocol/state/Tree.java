package dev.viewstamped.internal.protocol.state;

import org.jspecify.annotations.Nullable;

/**
 * Read-only entries of one map, whose keys are ordered as unsigned bytes. The main
 * implementation is {@link PageTree}. Others add pending changes, or read from another
 * group.
 */
public interface Tree {

	/**
	 * Look up a value.
	 * @return the value, which must not be modified, or {@code null} if there is none
	 */
	byte @Nullable [] get(byte[] key);

	boolean contains(byte[] key);

	long size();

	/**
	 * Iterate over a range of keys. This costs O(log n) to start and O(1) for each entry.
	 * @param fromInclusive the first key, or {@code null} to start at the first entry
	 * @param toExclusive the key at which to stop, or {@code null} to continue to the
	 * last entry
	 * @return a cursor positioned before the first entry of the range. The range is empty
	 * if its end precedes its start.
	 */
	default Cursor cursor(byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive) {
		return cursor(fromInclusive, toExclusive, false);
	}

	/**
	 * Iterate over a range of keys in either direction.
	 * @param fromInclusive the lower bound, or {@code null} for none
	 * @param toExclusive the upper bound, or {@code null} for none
	 * @param descending whether to start at the upper bound
	 * @return a cursor positioned before the first entry in that direction
	 */
	Cursor cursor(byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive, boolean descending);

	/**
	 * Return the size of the entries as the quota counts it.
	 */
	long sizeBytes();

	/**
	 * Look up the old value of a key that is about to be overwritten. An implementation
	 * may skip the lookup if it is expensive.
	 * @return the value, {@code null} if there is none, or an empty array if the lookup
	 * was skipped
	 */
	default byte @Nullable [] peek(byte[] key) {
		return get(key);
	}

}
