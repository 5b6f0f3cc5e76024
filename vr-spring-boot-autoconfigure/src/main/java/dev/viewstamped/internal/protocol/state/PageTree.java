package dev.viewstamped.internal.protocol.state;

import org.jspecify.annotations.Nullable;

/**
 * Read-only view of one map of the replicated state. It is a B+tree of pages whose keys
 * are ordered as unsigned bytes. Different versions of a tree share their unchanged
 * pages.
 */
public final class PageTree {

	/**
	 * The empty tree.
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
	 * @return the value, which must not be modified, or {@code null} if there is none
	 */
	public byte @Nullable [] get(byte[] key) {
		return leafFor(key).get(key);
	}

	/**
	 * Return whether the tree contains a key.
	 * @param key the key
	 * @return {@code true} if the key has a value
	 */
	public boolean contains(byte[] key) {
		return leafFor(key).contains(key);
	}

	/**
	 * Return the number of entries.
	 * @return the number of entries
	 */
	public long size() {
		return this.size;
	}

	/**
	 * Iterate over a range of keys. This costs O(log n) to start and O(1) for each entry.
	 * @param fromInclusive the first key, or {@code null} to start at the first entry
	 * @param toExclusive the key at which to stop, or {@code null} to continue to the
	 * last entry
	 * @return a cursor positioned before the first entry of the range. The range is empty
	 * if its end precedes its start.
	 */
	public Cursor cursor(byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive) {
		return cursor(fromInclusive, toExclusive, false);
	}

	/**
	 * Iterate over a range of keys in either direction.
	 * @param fromInclusive the lower bound, or {@code null} for none
	 * @param toExclusive the upper bound, or {@code null} for none
	 * @param descending whether to start at the upper bound
	 * @return a cursor positioned before the first entry in that direction
	 */
	public Cursor cursor(byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive, boolean descending) {
		return new Cursor(this.root, fromInclusive, toExclusive, descending);
	}

	/**
	 * Return the size of the entries as the quota counts it.
	 * @return the size in bytes
	 */
	public long sizeBytes() {
		return sizeBytes(this.size, this.entryBytes);
	}

	static long sizeBytes(long entries, long entryBytes) {
		return entryBytes + entries * (StateSize.ENTRY_OVERHEAD_BYTES - PageBytes.ENTRY_LENGTH);
	}

	private Leaf leafFor(byte[] key) {
		Page page = this.root;
		while (page instanceof Branch branch) {
			page = branch.child(branch.childFor(key));
		}
		return (Leaf) page;
	}

}
