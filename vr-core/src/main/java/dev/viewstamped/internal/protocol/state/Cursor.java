package dev.viewstamped.internal.protocol.state;

/**
 * Iterator over a key range of a {@link Tree}, in ascending or descending key order.
 */
public interface Cursor {

	/**
	 * Advance to the next entry.
	 * @return {@code false} if the range has no more entries
	 */
	boolean next();

	/**
	 * Advance past entries. The current entry is undefined afterwards.
	 * @return their number, which is less than asked for at the end of the range
	 */
	default long skip(long count) {
		long skipped = 0;
		while (skipped < count && next()) {
			skipped++;
		}
		return skipped;
	}

	byte[] key();

	/**
	 * Return the value of the current entry, which is created on demand.
	 * @return the value, which must not be modified
	 */
	byte[] value();

	/**
	 * Decode the key of the current entry.
	 */
	<T> T key(RangeDecoder<T> decoder);

	/**
	 * Decode the value of the current entry.
	 */
	<T> T value(RangeDecoder<T> decoder);

}
