package dev.viewstamped.internal.protocol.state;

/**
 * Ownership token for copy-on-write. Marks the pages that a map has created since it last
 * shared its entries, and that it may therefore still modify in place.
 */
final class PageOwner {

	private long size;

	private long bytes;

	PageOwner(long size, long bytes) {
		this.size = size;
		this.bytes = bytes;
	}

	/**
	 * Return the current number of entries in the map that holds this token.
	 */
	long size() {
		return this.size;
	}

	/**
	 * Return the current encoded length of all entries in the map that holds this token.
	 */
	long bytes() {
		return this.bytes;
	}

	void added(int entries, int entryBytes) {
		this.size += entries;
		this.bytes += entryBytes;
	}

}
