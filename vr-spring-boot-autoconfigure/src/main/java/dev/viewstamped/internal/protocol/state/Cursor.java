package dev.viewstamped.internal.protocol.state;

import org.jspecify.annotations.Nullable;

/**
 * Iterator over a key range of a B+tree, in ascending key order.
 */
public final class Cursor {

	private final byte @Nullable [] toExclusive;

	/**
	 * The branches above the leaf by their height, and which of their children it is
	 * below.
	 */
	private final Branch[] path;

	private final int[] places;

	/** The leaf, with all that was put into it. */
	private byte[] page = Leaf.EMPTY.bytes();

	private int index;

	/** Index after the last entry of the leaf that is in the range. */
	private int end;

	Cursor(Page root, byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive) {
		this.toExclusive = toExclusive;
		int height = PageBytes.height(root.bytes());
		this.path = new Branch[height + 1];
		this.places = new int[height + 1];
		descend(root, fromInclusive);
	}

	/**
	 * Go to the next entry.
	 * @return {@code false} if there is none in the range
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
	 * The key of the entry.
	 * @return the key
	 */
	public byte[] key() {
		return PageBytes.key(this.page, this.index);
	}

	/**
	 * The value of the entry, which is made when asked for.
	 * @return the value, not to be changed
	 */
	public byte[] value() {
		return PageBytes.value(this.page, this.index);
	}

	private boolean nextLeaf() {
		for (int height = 1; height < this.path.length; height++) {
			int next = this.places[height] + 1;
			if (next < this.path[height].width()) {
				this.places[height] = next;
				descend(this.path[height].child(next), null);
				this.index++;
				return true;
			}
		}
		return false;
	}

	/** Go to the place before the first entry that counts. */
	private void descend(Page top, byte @Nullable [] fromInclusive) {
		Page page = top;
		while (page instanceof Branch branch) {
			int height = PageBytes.height(branch.bytes());
			int child = (fromInclusive != null) ? branch.childFor(fromInclusive) : 0;
			this.path[height] = branch;
			this.places[height] = child;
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
