package dev.viewstamped.internal.protocol.state;

import java.util.Arrays;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;

/**
 * An ordered map of the replicated state, from bytes to bytes, implemented as a
 * copy-on-write B+tree. Only one thread at a time may modify it. Other threads read the
 * entries as they were when {@link #share()} was called. After that call, the first
 * change to each page copies the page.
 * <p>
 * The shape of the tree, and therefore the digests of its pages, depends only on the
 * changes and their order. Replicas that make the same changes have identical pages,
 * regardless of how else they use the map.
 */
public final class StateMap {

	private Page root = Leaf.EMPTY;

	private PageOwner owner = new PageOwner(0, 0);

	private @Nullable PageTree shared = PageTree.EMPTY;

	private final LongConsumer onGrowth;

	StateMap() {
		this((_) -> {
		});
	}

	/**
	 * Create an empty map.
	 * @param onGrowth receives by how much a change may have grown the current and old
	 * pages
	 */
	StateMap(LongConsumer onGrowth) {
		this.onGrowth = onGrowth;
	}

	/**
	 * Set the value of a key.
	 * @param key the key, which must not be modified afterwards
	 * @param value the value, which must not be modified afterwards
	 */
	public void put(byte[] key, byte[] value) {
		setRoot(this.root.put(key, value, this.owner));
	}

	/**
	 * Change a part of the value of a key.
	 * @throws IllegalArgumentException if the key has no value that the delta fits
	 */
	void put(byte[] key, ValueDelta delta) {
		setRoot(this.root.put(key, delta, this.owner));
	}

	public void remove(byte[] key) {
		setRoot(this.root.remove(key, this.owner));
	}

	/**
	 * Remove a key, and also what a separator reveals of it. If all removals are of this
	 * kind, each separator is a prefix of the key that follows it.
	 */
	void erase(byte[] key) {
		remove(key);
		Page page = this.root;
		byte[] separator = new byte[0];
		while (page instanceof Branch branch) {
			int index = branch.childFor(key);
			separator = branch.separator(index);
			page = branch.child(index);
		}
		if (separator.length == 0 || page.isEmpty()) {
			return;
		}
		byte[] first = PageBytes.key(((Leaf) page).pack(), 0);
		int common = Arrays.mismatch(separator, first);
		if (common >= 0 && common < separator.length) {
			setRoot(((Branch) this.root).withSeparator(key, separator, Arrays.copyOf(first, common + 1), this.owner));
		}
	}

	/**
	 * Return the current entries, for use by the thread that modifies the map.
	 * @return the entries, which are valid only until the next change
	 */
	public PageTree entries() {
		PageTree known = this.shared;
		return (known != null) ? known : new PageTree(this.root, this.owner.size(), this.owner.bytes());
	}

	/**
	 * Return a snapshot of the entries that later changes do not affect.
	 * @return the entries, which any thread may read. The same object is returned until
	 * the map changes.
	 */
	public PageTree share() {
		PageTree entries = entries();
		if (this.shared == null) {
			this.shared = entries;
			this.owner = new PageOwner(entries.size(), entries.entryBytes());
		}
		return entries;
	}

	/** Let the entries that were shared so far become garbage once their holders end. */
	void releaseShared() {
		this.shared = share().copy();
	}

	void restore(PageTree entries) {
		this.root = entries.root();
		this.owner = new PageOwner(entries.size(), entries.entryBytes());
		this.shared = entries;
	}

	/**
	 * Return the size of the entries as the quota counts it.
	 */
	long sizeBytes() {
		return PageTree.sizeBytes(this.owner.size(), this.owner.bytes());
	}

	private void setRoot(Page changed) {
		Page page = changed;
		while (page instanceof Branch branch && branch.width() == 1) {
			page = branch.child(0);
		}
		this.root = page;
		this.shared = null;
		long growthBytes = this.owner.finishChange();
		if (growthBytes > 0) {
			this.onGrowth.accept(growthBytes);
		}
	}

}
