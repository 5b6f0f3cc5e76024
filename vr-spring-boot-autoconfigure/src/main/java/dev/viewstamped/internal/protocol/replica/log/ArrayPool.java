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
	 * Take an array, whatever it contains.
	 * @param length how long it must be at least; it is not much longer
	 * @return the array
	 */
	byte[] take(int length) {
		byte[] spare = this.arrays.pollLast();
		// One that does not fit is let go, for the next ones will not fit either
		if (spare != null && spare.length >= length && spare.length <= 2 * length + STEP_BYTES) {
			return spare;
		}
		return new byte[(length / STEP_BYTES + 2) * STEP_BYTES];
	}

	/**
	 * Give back an array that nobody uses any more.
	 * @param array the array
	 */
	void give(byte[] array) {
		this.arrays.addLast(array);
	}

	/**
	 * Let some go, the oldest first.
	 * @param most how many may stay
	 */
	void shrinkTo(int most) {
		while (this.arrays.size() > most) {
			this.arrays.removeFirst();
		}
	}

}
