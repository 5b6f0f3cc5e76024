package dev.viewstamped.internal.protocol.model;

/**
 * Estimates the heap usage of a payload, for the size limits of logs and queues. G1
 * allocates whole regions to an array that is larger than half a region. Regardless of
 * the actual collector, the estimate assumes 1 MB regions, which G1 uses for heaps of up
 * to 2 GB.
 */
public final class HeapSize {

	private static final long REGION_BYTES = 1 << 20;

	private static final int ARRAY_HEADER_BYTES = 16;

	private HeapSize() {
	}

	/**
	 * Estimate the heap usage of a byte array.
	 * @return the length or, for a large array, the total size of the regions that it
	 * occupies
	 */
	public static long ofArray(int length) {
		long bytes = (long) ARRAY_HEADER_BYTES + length;
		return (bytes > REGION_BYTES / 2) ? Math.ceilDiv(bytes, REGION_BYTES) * REGION_BYTES : length;
	}

}
