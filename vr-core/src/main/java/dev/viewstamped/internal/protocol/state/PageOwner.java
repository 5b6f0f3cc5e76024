package dev.viewstamped.internal.protocol.state;

import java.util.ArrayList;
import java.util.List;

/**
 * Ownership token for copy-on-write. Marks the pages that a map has created since it last
 * shared its entries, and that it may therefore still modify in place.
 */
final class PageOwner {

	private long size;

	private long bytes;

	private long growthBytes;

	private final List<Runnable> afterChange = new ArrayList<>();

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
		this.growthBytes += Math.max(0, entryBytes);
	}

	void replaced(int pageBytes) {
		this.growthBytes += pageBytes;
	}

	/** Run an action once the current put or removal no longer reads the old pages. */
	void afterChange(Runnable action) {
		this.afterChange.add(action);
	}

	/**
	 * Finish a put or removal.
	 * @return by how much the current and old pages may have grown: the added bytes, plus
	 * the shared leaves that were replaced
	 */
	long finishChange() {
		this.afterChange.forEach(Runnable::run);
		this.afterChange.clear();
		long growth = this.growthBytes;
		this.growthBytes = 0;
		return growth;
	}

}
