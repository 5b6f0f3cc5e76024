package dev.viewstamped.internal.protocol.state;

import org.jspecify.annotations.Nullable;

/**
 * Read-only view of one map of the replicated state. It is a B+tree of pages whose keys
 * are ordered as unsigned bytes. Different versions of a tree share their unchanged
 * pages.
 */
public final class PageTree implements Tree {

	public static final PageTree EMPTY = new PageTree(Leaf.EMPTY, 0, 0);

	/** The root, or {@code null} once a {@link ReadSnapshot} has revoked this tree. */
	private @Nullable Page root;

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
		Page page = this.root;
		if (page == null) {
			throw new SnapshotTooOldException();
		}
		return page;
	}

	/** Return a tree with the same pages, which can be revoked by itself. */
	PageTree copy() {
		return new PageTree(root(), this.size, this.entryBytes);
	}

	void revoke() {
		this.root = null;
	}

	@Nullable Page rootUnlessRevoked() {
		return this.root;
	}

	@Override
	public byte @Nullable [] get(byte[] key) {
		return leafFor(key).get(key);
	}

	@Override
	public boolean contains(byte[] key) {
		return leafFor(key).contains(key);
	}

	@Override
	public long size() {
		return this.size;
	}

	@Override
	public Cursor cursor(byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive, boolean descending) {
		return new PageCursor(this, fromInclusive, toExclusive, descending);
	}

	@Override
	public long sizeBytes() {
		return sizeBytes(this.size, this.entryBytes);
	}

	static long sizeBytes(long entries, long entryBytes) {
		return entryBytes + entries * (StateSize.ENTRY_OVERHEAD_BYTES - PageBytes.ENTRY_LENGTH);
	}

	Leaf leafFor(byte[] key) {
		Page page = root();
		while (page instanceof Branch branch) {
			page = branch.child(branch.childFor(key));
		}
		return (Leaf) page;
	}

}
