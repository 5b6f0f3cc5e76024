package dev.viewstamped.internal.protocol.state;

import dev.viewstamped.internal.protocol.model.Digest;
import org.jspecify.annotations.Nullable;

/**
 * A page of a copy-on-write B+tree, either a {@link Leaf} with entries or a
 * {@link Branch} with child pages. A page holds its keys as {@link PageBytes}, plus any
 * changes made since they were encoded. The {@link PageOwner} that created a page may
 * modify it in place until the page is shared. After that, only {@link #seal} modifies
 * it, without changing any entry. Any other change creates a new page.
 * <p>
 * One thread may seal a page, or move it out of the heap, while others read or copy it.
 * The fields are therefore volatile, and the encoded bytes have the same keys at the same
 * positions before and after sealing.
 */
abstract sealed class Page permits Leaf, Branch {

	static final int MAX_WIDTH = 64;

	/** The maximum size of a page in bytes, unless a single entry is larger. */
	static final int MAX_LENGTH = 4 * 1024;

	private static final int SMALL = 4;

	private final @Nullable PageOwner owner;

	private volatile @Nullable Digest digest;

	/** The number of the latest {@link PageSweep} that has visited this page. */
	private int sweep;

	Page(@Nullable Digest digest, @Nullable PageOwner owner) {
		this.digest = digest;
		this.owner = owner;
	}

	/**
	 * Set the value of a key.
	 * @return this page if it was modified in place, otherwise a new page, or a branch of
	 * new pages if one page would be too large
	 */
	abstract Page put(byte[] key, byte[] value, PageOwner owner);

	/**
	 * Change a part of the value of a key. The resulting pages are the same as after a
	 * {@link #put(byte[], byte[], PageOwner) put} of the whole value.
	 * @throws IllegalArgumentException if the key has no value that the delta fits
	 */
	abstract Page put(byte[] key, ValueDelta delta, PageOwner owner);

	/**
	 * Remove a key.
	 * @return this page if the key is absent or the page was modified in place, otherwise
	 * a new page
	 */
	abstract Page remove(byte[] key, PageOwner owner);

	abstract int length();

	/**
	 * Return whether the page and its descendants have no entries.
	 */
	abstract boolean isEmpty();

	/**
	 * Count the entries in and below the page. Visits every leaf.
	 */
	abstract long entries();

	/**
	 * Sum the encoded lengths of the entries in and below the page. Visits every leaf.
	 */
	abstract long entryBytes();

	/**
	 * Return a new page with a range of this page's entries or children.
	 */
	abstract Page part(int from, int to, PageOwner owner);

	/**
	 * Return a key that is greater than all keys before the given index, and not greater
	 * than any key from that index on.
	 */
	abstract byte[] separator(int index);

	/**
	 * Return a new page with the entries or children of this page and its right sibling.
	 */
	abstract Page join(Page right, PageOwner owner);

	/**
	 * Encode any pending changes into the page's byte array.
	 * @return the new bytes of the page
	 */
	abstract byte[] encode(Digester digester);

	/**
	 * Encode and digest the page and its descendants, skipping pages that are already
	 * sealed. Racing threads duplicate the work but produce equal bytes.
	 */
	final Digest seal(Digester digester) {
		Digest known = this.digest;
		if (known == null) {
			known = digester.digest(encode(digester));
			this.digest = known;
		}
		return known;
	}

	/**
	 * Return the digest of the encoded page.
	 * @return the digest, or {@code null} if the page is not sealed yet
	 */
	final @Nullable Digest digest() {
		return this.digest;
	}

	/**
	 * Return the encoded page, which may lack recent changes unless the page is sealed.
	 */
	abstract byte[] bytes();

	/**
	 * Mark the page as visited by a sweep.
	 * @return whether this is the sweep's first visit
	 */
	final boolean mark(int sweepNumber) {
		boolean first = this.sweep != sweepNumber;
		this.sweep = sweepNumber;
		return first;
	}

	final boolean belongsTo(PageOwner owner) {
		return this.owner == owner;
	}

	/**
	 * Return the number of entries or children.
	 */
	abstract int width();

	/**
	 * Split the page recursively if it is too large.
	 * @param grownAtEnd whether the page grew at its end, in which case the split leaves
	 * it full, which suits keys that are inserted in ascending order
	 * @return this page, or a branch of its parts
	 */
	final Page fit(boolean grownAtEnd, PageOwner owner) {
		if (!isTooLarge()) {
			return this;
		}
		int width = width();
		int cut = grownAtEnd ? width - minWidth() : middle();
		Page left = part(0, cut, owner);
		Page right = part(cut, width, owner);
		return Branch.of(left, separator(cut), right, owner)
			.with(1, right.fit(false, owner), owner)
			.with(0, left.fit(false, owner), owner);
	}

	final boolean isTooLarge() {
		return width() > MAX_WIDTH || (length() > MAX_LENGTH && width() >= 2 * minWidth());
	}

	/**
	 * Return the minimum number of entries or children. A branch with a single child
	 * would add a useless level.
	 */
	private int minWidth() {
		return (this instanceof Branch) ? 2 : 1;
	}

	private int middle() {
		int last = width() - minWidth();
		int index = minWidth();
		byte[] page = bytes();
		while (index < last && 2 * PageBytes.length(page, 0, index) < length()) {
			index++;
		}
		return index;
	}

	/**
	 * Return whether the page is small enough to be merged with a small sibling.
	 */
	final boolean isSmall() {
		return length() < MAX_LENGTH / SMALL && width() < MAX_WIDTH / SMALL;
	}

	/**
	 * Return whether merging this page with a sibling would leave spare capacity.
	 */
	final boolean fitsWith(Page sibling) {
		return isEmpty() || sibling.isEmpty() || (length() + sibling.length() <= MAX_LENGTH - MAX_LENGTH / SMALL
				&& width() + sibling.width() <= MAX_WIDTH - MAX_WIDTH / SMALL);
	}

}
