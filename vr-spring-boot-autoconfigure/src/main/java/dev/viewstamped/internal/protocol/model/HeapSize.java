package dev.viewstamped.internal.protocol.model;

/**
 * Estimates the heap that a payload takes, for the bounds of logs and queues. G1 gives an
 * array of more than half a region whole regions. The estimate assumes regions of 1 MB,
 * which heaps of up to 2 GB have, whatever the collector.
 */
public final class HeapSize {

	private static final long REGION_BYTES = 1 << 20;

	private static final int ARRAY_HEADER_BYTES = 16;

	private HeapSize() {
	}

	/**
	 * Estimate the heap that a byte array takes.
	 * @param length the length of the array
	 * @return the length, or the size of the regions that it needs
	 */
	public static long ofArray(int length) {
		long bytes = (long) ARRAY_HEADER_BYTES + length;
		return (bytes > REGION_BYTES / 2) ? (bytes + REGION_BYTES - 1) / REGION_BYTES * REGION_BYTES : length;
	}

}
