package dev.viewstamped.internal.protocol.state;

import org.jspecify.annotations.Nullable;

/**
 * An ordered map of the replicated state, from bytes to bytes: a copy-on-write B+tree.
 * One thread at a time changes it. Others read the entries as they were when
 * {@link #share()} was called: from then on changes copy the pages that they touch, the
 * first time.
 * <p>
 * The shape of the tree, and so the digests of its pages, depends on nothing but the
 * changes and their order. So replicas that make the same changes come to the same pages,
 * whatever else they do with them.
 */
public final class StateMap {

	private Page root = Leaf.EMPTY;

	private PageOwner edits = new PageOwner(0, 0);

	private @Nullable PageTree shared = PageTree.EMPTY;

	StateMap() {
	}

	/**
	 * Set the value of a key.
	 * @param key the key, not changed by anyone from now on
	 * @param value the value, not changed by anyone from now on
	 */
	public void put(byte[] key, byte[] value) {
		become(this.root.put(key, value, this.edits));
	}

	/**
	 * Remove the value of a key, if there is one.
	 * @param key the key
	 */
	public void remove(byte[] key) {
		become(this.root.remove(key, this.edits));
	}

	/**
	 * The entries as they are now, for the thread that changes them.
	 * @return the entries, not to be used any more after the next change
	 */
	public PageTree entries() {
		PageTree known = this.shared;
		return (known != null) ? known : new PageTree(this.root, this.edits.size(), this.edits.bytes());
	}

	/**
	 * The entries as they are now, which later changes do not touch.
	 * @return the entries, for any thread; the same object until there is a change
	 */
	public PageTree share() {
		PageTree entries = entries();
		if (this.shared == null) {
			this.shared = entries;
			this.edits = new PageOwner(entries.size(), entries.entryBytes());
		}
		return entries;
	}

	/**
	 * Take other entries in place of the present ones.
	 * @param entries entries that were shared
	 */
	void restore(PageTree entries) {
		this.root = entries.root();
		this.edits = new PageOwner(entries.size(), entries.entryBytes());
		this.shared = entries;
	}

	/**
	 * Return the size of the entries as the quota counts it.
	 */
	long sizeBytes() {
		return this.edits.bytes() + this.edits.size() * (StateSize.ENTRY_OVERHEAD_BYTES - PageBytes.ENTRY_LENGTH);
	}

	private void become(Page changed) {
		Page page = changed;
		while (page instanceof Branch branch && branch.width() == 1) {
			page = branch.child(0);
		}
		this.root = page;
		this.shared = null;
	}

}
