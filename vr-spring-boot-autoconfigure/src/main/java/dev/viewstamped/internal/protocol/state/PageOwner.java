package dev.viewstamped.internal.protocol.state;

/**
 * Ownership token for copy-on-write: marks the pages that a map has made since its
 * entries were last shared, and may still change in place.
 */
final class PageOwner {

	private long size;

	private long bytes;

	PageOwner(long size, long bytes) {
		this.size = size;
		this.bytes = bytes;
	}

	/**
	 * Number of entries after the changes.
	 */
	long size() {
		return this.size;
	}

	/**
	 * Encoded length of the entries after the changes.
	 */
	long bytes() {
		return this.bytes;
	}

	void added(int entries, int entryBytes) {
		this.size += entries;
		this.bytes += entryBytes;
	}

}
