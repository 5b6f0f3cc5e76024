package dev.viewstamped.internal.protocol.state;

import org.jspecify.annotations.Nullable;

/**
 * Read-only view of one map of the replicated state: a B+tree of pages, ordered by its
 * keys as unsigned bytes. Trees of different moments share the pages that are the same.
 */
public final class PageTree {

	/**
	 * A tree without entries.
	 */
	public static final PageTree EMPTY = new PageTree(Leaf.EMPTY, 0, 0);

	private final Page root;

	private final long size;

	private final long entryBytes;

	PageTree(Page root, long size, long entryBytes) {
		this.root = root;
		this.size = size;
		this.entryBytes = entryBytes;
	}

	long entryBytes() {
		return this.entryBytes;
	}

	Page root() {
		return this.root;
	}

	/**
	 * Look up a value.
	 * @param key the key
	 * @return the value, not to be changed; {@code null} if there is none
	 */
	public byte @Nullable [] get(byte[] key) {
		return leafFor(key).get(key);
	}

	/**
	 * Whether there is a value for a key.
	 * @param key the key
	 * @return {@code true} if there is one
	 */
	public boolean contains(byte[] key) {
		return leafFor(key).contains(key);
	}

	/**
	 * Number of entries.
	 * @return the number of entries
	 */
	public long size() {
		return this.size;
	}

	/**
	 * Walk over a range: O(log n) to begin, O(1) for each entry.
	 * @param fromInclusive the first key; {@code null} to begin with the first there is
	 * @param toExclusive the key at which to stop; {@code null} to go on to the end
	 * @return a cursor before the first entry of the range, which is empty if it ends
	 * before it begins
	 */
	public Cursor cursor(byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive) {
		return new Cursor(this.root, fromInclusive, toExclusive);
	}

	private Leaf leafFor(byte[] key) {
		Page page = this.root;
		while (page instanceof Branch branch) {
			page = branch.child(branch.childFor(key));
		}
		return (Leaf) page;
	}

}
