package dev.viewstamped.internal.protocol.state;

import dev.viewstamped.internal.protocol.model.Digest;

import org.jspecify.annotations.Nullable;

/**
 * A page of a copy-on-write B+tree: a {@link Leaf} with entries or a {@link Branch} of
 * pages. It holds its keys as {@link PageBytes}, and beside them what has changed since
 * they were encoded. The {@link PageOwner} that made a page may change it in place until
 * anybody else is shown it; after that only {@link #seal} touches it, which changes no
 * entry. Any other change makes a new page.
 * <p>
 * A page may be sealed by one thread while others read or copy it. Its fields are
 * therefore volatile, and the encoded bytes have the same keys at the same places before
 * and after.
 */
abstract sealed class Page permits Leaf, Branch {

	static final int MAX_WIDTH = 64;

	/** Bytes of a page, unless a single entry has more. */
	static final int MAX_LENGTH = 4 * 1024;

	private static final int SMALL = 4;

	private final @Nullable PageOwner owner;

	private volatile byte[] bytes;

	private volatile @Nullable Digest digest;

	Page(byte[] bytes, @Nullable Digest digest, @Nullable PageOwner owner) {
		this.bytes = bytes;
		this.digest = digest;
		this.owner = owner;
	}

	/**
	 * Set the value of a key.
	 * @return this page if it has changed in place; else a new one, or a branch of new
	 * ones if one would be too large
	 */
	abstract Page put(byte[] key, byte[] value, PageOwner edits);

	/**
	 * Remove a key.
	 * @return this page if it has no such key or has changed in place; else a new one
	 */
	abstract Page remove(byte[] key, PageOwner edits);

	/**
	 * Bytes of the page when it is encoded.
	 */
	abstract int length();

	/**
	 * Whether there is no entry in or below the page.
	 */
	abstract boolean isEmpty();

	/**
	 * Count the entries in and below the page. Goes to every leaf.
	 */
	abstract long entries();

	/**
	 * Sum the encoded lengths of the entries in and below the page. Visits every leaf.
	 */
	abstract long entryBytes();

	/**
	 * A new page with some of the slots.
	 */
	abstract Page part(int from, int to, PageOwner edits);

	/**
	 * A key that is greater than all before a slot, and not greater than any from there
	 * on.
	 */
	abstract byte[] separator(int index);

	/**
	 * A new page with the slots of this one and of its right neighbour.
	 */
	abstract Page join(Page right, PageOwner edits);

	/**
	 * Encode what has changed.
	 * @return the bytes that the page has from now on
	 */
	abstract byte[] encode(Digester digester);

	/**
	 * Encode and digest the page and those below it, as far as that was not done before.
	 * Threads that race do the same work twice, and come to equal bytes.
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
	 * Digest of the encoded page.
	 * @return the digest; {@code null} as long as the page is not sealed
	 */
	final @Nullable Digest digest() {
		return this.digest;
	}

	/**
	 * The encoded page, which lacks what has changed unless the page is sealed.
	 */
	byte[] bytes() {
		return this.bytes;
	}

	final void become(byte[] encoded) {
		this.bytes = encoded;
	}

	final boolean belongsTo(PageOwner edits) {
		return this.owner == edits;
	}

	/**
	 * Number of entries, or of pages below.
	 */
	int width() {
		return PageBytes.width(this.bytes);
	}

	/**
	 * Cut the page if it is too large, and what comes of that again.
	 * @param grownAtEnd whether it has grown at its end: keys that come in their order
	 * are to leave full pages behind
	 * @return this page, or a branch of its parts
	 */
	final Page fit(boolean grownAtEnd, PageOwner edits) {
		if (!isTooLarge()) {
			return this;
		}
		int width = width();
		int cut = grownAtEnd ? width - leastWidth() : middle();
		Page left = part(0, cut, edits);
		Page right = part(cut, width, edits);
		return Branch.of(left, separator(cut), right, edits)
			.with(1, right.fit(false, edits), edits)
			.with(0, left.fit(false, edits), edits);
	}

	final boolean isTooLarge() {
		return width() > MAX_WIDTH || (length() > MAX_LENGTH && width() >= 2 * leastWidth());
	}

	/** A branch of one page would be a step that leads nowhere. */
	private int leastWidth() {
		return (this instanceof Branch) ? 2 : 1;
	}

	private int middle() {
		int last = width() - leastWidth();
		int index = leastWidth();
		byte[] page = bytes();
		while (index < last && 2 * PageBytes.length(page, 0, index) < length()) {
			index++;
		}
		return index;
	}

	/**
	 * Whether the page should be joined with a neighbour if there is a small one.
	 */
	final boolean isSmall() {
		return length() < MAX_LENGTH / SMALL && width() < MAX_WIDTH / SMALL;
	}

	/**
	 * Whether this page and a neighbour make one that has room for more.
	 */
	final boolean fitsWith(Page neighbour) {
		return isEmpty() || neighbour.isEmpty() || (length() + neighbour.length() <= MAX_LENGTH - MAX_LENGTH / SMALL
				&& width() + neighbour.width() <= MAX_WIDTH - MAX_WIDTH / SMALL);
	}

}
