package dev.viewstamped.internal.protocol.state;

import dev.viewstamped.internal.protocol.model.Digest;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * A leaf page of a B+tree, with entries. Those that were put since the page was encoded
 * stand in a {@link LeafBuffer} beside its bytes, so that to put one copies little;
 * {@link #pack} merges them.
 */
final class Leaf extends Page {

	static final Leaf EMPTY = new Leaf(PageBytes.of(0, new byte[0][], new byte[0][]), null, null);

	/**
	 * Has the page on which it rests. Read before the bytes, and cleared after they are
	 * written: so a reader that finds nothing here finds all entries in the bytes.
	 */
	private volatile @Nullable LeafBuffer draft;

	/**
	 * The bytes of a large leaf, which never has a draft. The superclass then holds only
	 * their header.
	 */
	private final @Nullable ChunkedBytes chunks;

	/**
	 * Create a leaf.
	 * @param digest its digest, if that is known
	 * @param owner who may change it in place
	 */
	Leaf(byte[] bytes, @Nullable Digest digest, @Nullable PageOwner owner) {
		super(ChunkedBytes.suits(bytes) ? Arrays.copyOf(bytes, PageBytes.EMPTY_LENGTH) : bytes, digest, owner);
		this.chunks = ChunkedBytes.suits(bytes) ? new ChunkedBytes(bytes) : null;
	}

	@Override
	byte[] bytes() {
		return (this.chunks != null) ? this.chunks.join() : super.bytes();
	}

	byte @Nullable [] get(byte[] key) {
		LeafBuffer changed = this.draft;
		if (changed != null) {
			return changed.get(key);
		}
		byte[] page = bytes();
		int index = PageBytes.find(page, key);
		return (index >= 0) ? PageBytes.value(page, index) : null;
	}

	boolean contains(byte[] key) {
		LeafBuffer changed = this.draft;
		return (changed != null) ? changed.contains(key) : PageBytes.find(bytes(), key) >= 0;
	}

	@Override
	Page put(byte[] key, byte[] value, PageOwner edits) {
		LeafBuffer changed = this.draft;
		if (this.chunks != null || value.length >= ChunkedBytes.MIN_BYTES) {
			// A draft would keep large arrays until the next checkpoint
			LeafBuffer merged = (changed != null) ? changed.copy() : new LeafBuffer(bytes());
			boolean grownAtEnd = put(merged, key, value, edits);
			return new Leaf(merged.encode(), null, edits).fit(grownAtEnd, edits);
		}
		Leaf leaf = belongsTo(edits) ? this : new Leaf(bytes(), null, edits);
		if (changed == null) {
			changed = new LeafBuffer(leaf.bytes());
		}
		else if (leaf != this) {
			changed = changed.copy();
		}
		leaf.draft = changed;
		boolean grownAtEnd = put(changed, key, value, edits);
		return leaf.isTooLarge() ? new Leaf(changed.encode(), null, edits).fit(grownAtEnd, edits) : leaf;
	}

	private static boolean put(LeafBuffer draft, byte[] key, byte[] value, PageOwner edits) {
		int width = draft.width();
		int length = draft.length();
		boolean grownAtEnd = draft.put(key, value);
		edits.added(draft.width() - width, draft.length() - length);
		return grownAtEnd;
	}

	@Override
	Page remove(byte[] key, PageOwner edits) {
		if (!contains(key)) {
			return this;
		}
		byte[] page = pack();
		byte[] rest = PageBytes.splice(page, PageBytes.find(page, key), 1, new byte[0][], new byte[0][]);
		edits.added(-1, rest.length - page.length);
		return new Leaf(rest, null, edits);
	}

	/**
	 * Merge what was put into the bytes, which changes no entry. Threads that race come
	 * to equal bytes.
	 */
	byte[] pack() {
		LeafBuffer changed = this.draft;
		if (changed == null) {
			return bytes();
		}
		byte[] packed = changed.encode();
		become(packed);
		this.draft = null;
		return packed;
	}

	@Override
	int width() {
		LeafBuffer changed = this.draft;
		return (changed != null) ? changed.width() : super.width();
	}

	@Override
	int length() {
		if (this.chunks != null) {
			return this.chunks.length();
		}
		LeafBuffer changed = this.draft;
		return (changed != null) ? changed.length() : bytes().length;
	}

	@Override
	boolean isEmpty() {
		return width() == 0;
	}

	@Override
	long entries() {
		return width();
	}

	@Override
	long entryBytes() {
		return length() - PageBytes.EMPTY_LENGTH;
	}

	@Override
	Page part(int from, int to, PageOwner edits) {
		return new Leaf(PageBytes.range(pack(), from, to), null, edits);
	}

	@Override
	byte[] separator(int index) {
		return PageBytes.separator(pack(), index);
	}

	@Override
	Page join(Page right, PageOwner edits) {
		return new Leaf(PageBytes.join(pack(), ((Leaf) right).pack()), null, edits);
	}

	@Override
	byte[] encode(Digester digester) {
		return pack();
	}

}
