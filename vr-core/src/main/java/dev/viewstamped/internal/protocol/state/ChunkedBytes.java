package dev.viewstamped.internal.protocol.state;

import java.util.Arrays;

/**
 * The bytes of a large page, split into arrays that the garbage collector can move. G1
 * allocates whole regions to any array larger than half a region, so a state of 520 KB
 * values would otherwise use twice the memory that the quota counts. Immutable.
 */
final class ChunkedBytes {

	/** The minimum size to split. Smaller arrays waste little of a G1 region. */
	static final int MIN_BYTES = 256 * 1024;

	/**
	 * The maximum array size to split into chunks. A larger array wastes only a small
	 * fraction of the G1 regions that it occupies, and would be slow to reassemble.
	 */
	private static final int MAX_BYTES = 4 * 1024 * 1024;

	private static final int CHUNK_BYTES = 32 * 1024;

	private final byte[][] chunks;

	private final int length;

	ChunkedBytes(byte[] bytes) {
		this.length = bytes.length;
		this.chunks = new byte[Math.ceilDiv(bytes.length, CHUNK_BYTES)][];
		Arrays.setAll(this.chunks,
				(i) -> Arrays.copyOfRange(bytes, i * CHUNK_BYTES, Math.min(bytes.length, (i + 1) * CHUNK_BYTES)));
	}

	static boolean suits(byte[] bytes) {
		return bytes.length >= MIN_BYTES && bytes.length <= MAX_BYTES;
	}

	/**
	 * Return the bytes in a new array.
	 */
	byte[] join() {
		byte[] bytes = new byte[this.length];
		for (int i = 0; i < this.chunks.length; i++) {
			System.arraycopy(this.chunks[i], 0, bytes, i * CHUNK_BYTES, this.chunks[i].length);
		}
		return bytes;
	}

}
