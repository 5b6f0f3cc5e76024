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
	 * Return the number of entries after the changes.
	 */
	long size() {
		return this.size;
	}

	/**
	 * Return the encoded length of the entries after the changes.
	 */
	long bytes() {
		return this.bytes;
	}

	void added(int entries, int entryBytes) {
		this.size += entries;
		this.bytes += entryBytes;
	}

}
