package dev.viewstamped.internal.protocol.state;

import org.jspecify.annotations.Nullable;

/**
 * Iterator over a key range of a B+tree, in ascending key order.
 */
public final class Cursor {

	private final byte @Nullable [] toExclusive;

	/**
	 * The branches above the current leaf, indexed by height, and the index of the
	 * current child in each.
	 */
	private final Branch[] path;

	private final int[] childIndexes;

	/** The encoded current leaf, including its buffered changes. */
	private byte[] page = Leaf.EMPTY.bytes();

	private int index;

	/** The index after the leaf's last entry in the range. */
	private int end;

	Cursor(Page root, byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive) {
		this.toExclusive = toExclusive;
		int height = PageBytes.height(root.bytes());
		this.path = new Branch[height + 1];
		this.childIndexes = new int[height + 1];
		descend(root, fromInclusive);
	}

	/**
	 * Advance to the next entry.
	 * @return {@code false} if the range has no more entries
	 */
	public boolean next() {
		this.index++;
		while (this.index >= this.end) {
			if (this.end < PageBytes.width(this.page) || !nextLeaf()) {
				this.index = this.end;
				return false;
			}
		}
		return true;
	}

	/**
	 * Return the key of the current entry.
	 * @return the key
	 */
	public byte[] key() {
		return PageBytes.key(this.page, this.index);
	}

	/**
	 * Return the value of the current entry, which is created on demand.
	 * @return the value, which must not be modified
	 */
	public byte[] value() {
		return PageBytes.value(this.page, this.index);
	}

	private boolean nextLeaf() {
		for (int height = 1; height < this.path.length; height++) {
			int next = this.childIndexes[height] + 1;
			if (next < this.path[height].width()) {
				this.childIndexes[height] = next;
				descend(this.path[height].child(next), null);
				this.index++;
				return true;
			}
		}
		return false;
	}

	/** Move to the position before the first entry in the range. */
	private void descend(Page top, byte @Nullable [] fromInclusive) {
		Page page = top;
		while (page instanceof Branch branch) {
			int height = PageBytes.height(branch.bytes());
			int child = (fromInclusive != null) ? branch.childFor(fromInclusive) : 0;
			this.path[height] = branch;
			this.childIndexes[height] = child;
			page = branch.child(child);
		}
		this.page = ((Leaf) page).pack();
		this.index = ((fromInclusive != null) ? ceiling(fromInclusive) : 0) - 1;
		this.end = (this.toExclusive != null) ? ceiling(this.toExclusive) : PageBytes.width(this.page);
	}

	private int ceiling(byte[] key) {
		int found = PageBytes.find(this.page, key);
		return (found >= 0) ? found : -found - 1;
	}

}
