package dev.viewstamped.internal.protocol.replica.log;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Pool of reusable byte arrays for packed log entries, to reduce garbage collection.
 */
final class ArrayPool {

	private static final int STEP_BYTES = 1 << 12;

	private final Deque<byte[]> arrays = new ArrayDeque<>();

	/**
	 * Take an array with arbitrary contents.
	 * @param length the minimum length, which the array does not greatly exceed
	 */
	byte[] take(int length) {
		byte[] spare = this.arrays.pollLast();
		// Reuse the latest pooled array if its size fits, and otherwise discard it
		if (spare != null && spare.length >= length && spare.length <= 2 * length + STEP_BYTES) {
			return spare;
		}
		return new byte[(length / STEP_BYTES + 2) * STEP_BYTES];
	}

	void release(byte[] array) {
		this.arrays.addLast(array);
	}

	/**
	 * Drop pooled arrays, oldest first.
	 * @param maxArrays the maximum number to retain
	 */
	void shrinkTo(int maxArrays) {
		while (this.arrays.size() > maxArrays) {
			this.arrays.removeFirst();
		}
	}

}
