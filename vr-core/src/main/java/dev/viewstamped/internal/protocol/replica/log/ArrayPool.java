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
		// Drop an array of the wrong size, because it will not fit later requests either
		if (spare != null && spare.length >= length && spare.length <= 2 * length + STEP_BYTES) {
			return spare;
		}
		return new byte[(length / STEP_BYTES + 2) * STEP_BYTES];
	}

	/**
	 * Return an array that is no longer in use to the pool.
	 */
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
