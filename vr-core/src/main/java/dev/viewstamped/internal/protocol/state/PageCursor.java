package dev.viewstamped.internal.protocol.state;

import org.jspecify.annotations.Nullable;

/**
 * {@link Cursor} over the pages of a B+tree. It refers to no branch, so that revoking the
 * tree frees all pages but the current leaf.
 */
final class PageCursor implements Cursor {

	private final byte @Nullable [] fromInclusive;

	private final byte @Nullable [] toExclusive;

	/** 1 in ascending order, and -1 in descending order. */
	private final int step;

	private final PageTree tree;

	/**
	 * The path from the root to the current leaf, indexed by the height of the branch.
	 */
	private final int[] childIndexes;

	/** The encoded current leaf, including its buffered changes. */
	private byte[] page = Leaf.EMPTY.bytes();

	private int index;

	/** The index of the leaf's first entry in the range. */
	private int start;

	/** The index after the leaf's last entry in the range. */
	private int end;

	PageCursor(PageTree tree, byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive, boolean descending) {
		this.fromInclusive = fromInclusive;
		this.step = descending ? -1 : 1;
		this.toExclusive = toExclusive;
		this.tree = tree;
		Page root = tree.root();
		int height = (root instanceof Branch) ? PageBytes.height(root.bytes()) : 0;
		this.childIndexes = new int[height + 1];
		descend(root, descending ? toExclusive : fromInclusive);
	}

	@Override
	public boolean next() {
		while (this.index + this.step < this.start || this.index + this.step >= this.end) {
			boolean endsInLeaf = (this.step > 0) ? this.end < PageBytes.width(this.page) : this.start > 0;
			if (endsInLeaf || !nextLeaf()) {
				return false;
			}
		}
		this.index += this.step;
		return true;
	}

	@Override
	public long skip(long count) {
		long skipped = 0;
		while (skipped < count && next()) {
			int restOfLeaf = (this.step > 0) ? this.end - 1 - this.index : this.index - this.start;
			int more = (int) Math.min(restOfLeaf, count - skipped - 1);
			this.index += this.step * more;
			skipped += 1 + more;
		}
		return skipped;
	}

	@Override
	public byte[] key() {
		return PageBytes.key(this.page, this.index);
	}

	@Override
	public byte[] value() {
		return PageBytes.value(this.page, this.index);
	}

	@Override
	public <T> T key(RangeDecoder<T> decoder) {
		return PageBytes.key(this.page, this.index, decoder);
	}

	@Override
	public <T> T value(RangeDecoder<T> decoder) {
		return PageBytes.value(this.page, this.index, decoder);
	}

	private boolean nextLeaf() {
		for (int height = 1; height < this.childIndexes.length; height++) {
			Branch branch = branchAt(height);
			int next = this.childIndexes[height] + this.step;
			if (next >= 0 && next < branch.width()) {
				this.childIndexes[height] = next;
				descend(branch.child(next), null);
				return true;
			}
		}
		return false;
	}

	private Branch branchAt(int height) {
		Branch branch = (Branch) this.tree.root();
		for (int above = this.childIndexes.length - 1; above > height; above--) {
			branch = (Branch) branch.child(this.childIndexes[above]);
		}
		return branch;
	}

	/**
	 * Move to the position before the first entry of a leaf that is in the range.
	 * @param key a key that selects the leaf, or {@code null} for the first leaf in the
	 * direction of this cursor
	 */
	private void descend(Page top, byte @Nullable [] key) {
		Page page = top;
		while (page instanceof Branch branch) {
			int height = PageBytes.height(branch.bytes());
			int first = (this.step > 0) ? 0 : branch.width() - 1;
			int child = (key != null) ? branch.childFor(key) : first;
			this.childIndexes[height] = child;
			page = branch.child(child);
		}
		this.page = ((Leaf) page).pack();
		int width = PageBytes.width(this.page);
		// A search is needed only in the leaves in which the range starts and ends
		this.start = (this.fromInclusive != null && width > 0
				&& PageBytes.compare(this.page, 0, this.fromInclusive) < 0) ? ceiling(this.fromInclusive) : 0;
		this.end = (this.toExclusive != null && width > 0
				&& PageBytes.compare(this.page, width - 1, this.toExclusive) >= 0) ? ceiling(this.toExclusive) : width;
		this.index = (this.step > 0) ? this.start - 1 : this.end;
	}

	private int ceiling(byte[] key) {
		int found = PageBytes.find(this.page, key);
		return (found >= 0) ? found : -found - 1;
	}

}
