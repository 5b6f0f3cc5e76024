package dev.viewstamped.internal.protocol.state;

import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.model.Digest;
import org.jspecify.annotations.Nullable;

/**
 * A leaf page of a B+tree, which holds entries. Entries that were put since the page was
 * encoded are held in a separate {@link LeafBuffer}, so that a put copies very little.
 * {@link #pack} merges them into the page. After a full buffer has been merged, and until
 * the leaf is shared, a put overwrites a value of the same length in place.
 */
final class Leaf extends Page {

	static final Leaf EMPTY = new Leaf(PageBytes.of(0, new byte[0][], new byte[0][]), null, null);

	/**
	 * The write buffer, or {@code null} if the page's bytes hold all entries. Readers
	 * must read this field before the bytes. It is cleared only after the merged bytes
	 * are set, so a concurrent reader misses no entry.
	 */
	private volatile @Nullable LeafBuffer buffer;

	/**
	 * The encoded page as a byte array, or else {@link Indirect}. It is one field so that
	 * it can change while other threads read it.
	 */
	private volatile Object content;

	/** Whether no other page shares the bytes, so that the owner may overwrite them. */
	private boolean exclusive;

	/** Reads a copy in the overflow, which was made before this leaf is replaced. */
	private volatile @Nullable Supplier<byte[]> copy;

	Leaf(byte[] bytes, @Nullable Digest digest, @Nullable PageOwner owner) {
		super(digest, owner);
		this.content = inHeap(bytes);
	}

	private static Object inHeap(byte[] bytes) {
		return ChunkedBytes.suits(bytes)
				? new Indirect(new ChunkedBytes(bytes)::join, PageBytes.width(bytes), bytes.length, false) : bytes;
	}

	@Override
	byte[] bytes() {
		Object current = this.content;
		return (current instanceof byte[] bytes) ? bytes : ((Indirect) current).reader().get();
	}

	void setBytes(byte[] encoded) {
		this.content = encoded;
	}

	boolean isInOverflow() {
		return this.content instanceof Indirect indirect && indirect.inOverflow();
	}

	/** Release the bytes of this shared and packed leaf, which the overflow now has. */
	void moveTo(Supplier<byte[]> reader) {
		this.content = new Indirect(reader, width(), length(), true);
	}

	boolean hasCopy() {
		return this.copy != null;
	}

	void setCopy(Supplier<byte[]> reader) {
		this.copy = reader;
	}

	/** Bring the bytes back from the overflow. */
	void load() {
		this.content = inHeap(bytes());
	}

	/** Count this leaf as replaced if a snapshot may keep it. */
	private void onChange(PageOwner owner) {
		if (!belongsTo(owner)) {
			owner.replaced(length());
			Supplier<byte[]> reader = this.copy;
			if (reader != null) {
				this.copy = null;
				owner.afterChange(() -> moveTo(reader));
			}
		}
	}

	byte @Nullable [] get(byte[] key) {
		LeafBuffer changed = this.buffer;
		if (changed != null) {
			return changed.get(key);
		}
		byte[] page = bytes();
		int index = PageBytes.find(page, key);
		return (index >= 0) ? PageBytes.value(page, index) : null;
	}

	boolean contains(byte[] key) {
		LeafBuffer changed = this.buffer;
		return (changed != null) ? changed.contains(key) : PageBytes.find(bytes(), key) >= 0;
	}

	@Override
	Page put(byte[] key, byte[] value, PageOwner owner) {
		onChange(owner);
		LeafBuffer changed = this.buffer;
		if (changed != null && changed.hasDelta()) {
			pack();
			changed = null;
		}
		if (isOrBecomesLarge(key, value.length)) {
			// Bypass the write buffer for a large leaf, as it would keep large arrays
			// alive
			LeafBuffer merged = (changed != null) ? changed.copy() : new LeafBuffer(bytes());
			boolean grownAtEnd = put(merged, key, value, owner);
			return new Leaf(merged.encode(), null, owner).fit(grownAtEnd, owner);
		}
		if (changed == null && this.exclusive && belongsTo(owner) && PageBytes.overwrite(bytes(), key, value)) {
			return this;
		}
		Leaf leaf = belongsTo(owner) ? this : new Leaf(bytes(), null, owner);
		if (changed == null) {
			changed = new LeafBuffer(leaf.bytes());
		}
		else if (leaf != this) {
			changed = changed.copy();
		}
		leaf.buffer = changed;
		boolean grownAtEnd = put(changed, key, value, owner);
		if (leaf.isTooLarge()) {
			return new Leaf(changed.encode(), null, owner).fit(grownAtEnd, owner);
		}
		return leaf.packedIfFull(changed);
	}

	/**
	 * {@inheritDoc} If this leaf holds only that key, the new value is not computed until
	 * it is needed, and the leaf stores the delta in the meantime.
	 */
	@Override
	Page put(byte[] key, ValueDelta delta, PageOwner owner) {
		if (isOrBecomesLarge(key, delta.length()) || width() != 1 || !contains(key)) {
			return put(key, delta.applyTo(get(key)), owner);
		}
		LeafBuffer changed = this.buffer;
		if (changed != null && !changed.hasDelta()) {
			pack();
			changed = null;
		}
		int length = length();
		byte[] page = bytes();
		if (!delta.fits(length - PageBytes.lastValueStart(page))) {
			throw ValueDelta.mismatch();
		}
		onChange(owner);
		Leaf leaf = belongsTo(owner) ? this : new Leaf(page, null, owner);
		LeafBuffer withDelta = LeafBuffer.withDelta(page, changed, delta);
		leaf.buffer = withDelta;
		owner.added(0, leaf.length() - length);
		return leaf.packedIfFull(withDelta);
	}

	/**
	 * Merge the write buffer into the page if the buffer is full. This bounds its memory,
	 * because the next checkpoint, which also merges it, may be minutes away.
	 */
	private Leaf packedIfFull(LeafBuffer changed) {
		if (changed.isFull()) {
			pack();
			this.exclusive = true;
		}
		return this;
	}

	/**
	 * Return whether this leaf is large enough to be stored as {@link ChunkedBytes}, or
	 * the given entry alone would make it so. Such a leaf must not use a write buffer.
	 */
	private boolean isOrBecomesLarge(byte[] key, int valueLength) {
		long alone = (long) PageBytes.EMPTY_LENGTH + PageBytes.ENTRY_LENGTH + key.length + valueLength;
		return Math.max(length(), alone) >= ChunkedBytes.MIN_BYTES;
	}

	private static boolean put(LeafBuffer buffer, byte[] key, byte[] value, PageOwner owner) {
		int width = buffer.width();
		int length = buffer.length();
		boolean grownAtEnd = buffer.put(key, value);
		owner.added(buffer.width() - width, buffer.length() - length);
		return grownAtEnd;
	}

	@Override
	Page remove(byte[] key, PageOwner owner) {
		if (!contains(key)) {
			return this;
		}
		onChange(owner);
		byte[] page = pack();
		byte[] rest = PageBytes.splice(page, PageBytes.find(page, key), 1, new byte[0][], new byte[0][]);
		owner.added(-1, rest.length - page.length);
		return new Leaf(rest, null, owner);
	}

	/**
	 * Merge the write buffer into the encoded page, and return the result. Concurrent
	 * calls are safe, because they all produce the same bytes.
	 */
	byte[] pack() {
		LeafBuffer changed = this.buffer;
		if (changed == null) {
			return bytes();
		}
		byte[] packed = changed.encode();
		setBytes(packed);
		this.buffer = null;
		return packed;
	}

	@Override
	int width() {
		LeafBuffer changed = this.buffer;
		if (changed != null) {
			return changed.width();
		}
		Object current = this.content;
		return (current instanceof byte[] bytes) ? PageBytes.width(bytes) : ((Indirect) current).width();
	}

	@Override
	int length() {
		LeafBuffer changed = this.buffer;
		if (changed != null) {
			return changed.length();
		}
		Object current = this.content;
		return (current instanceof byte[] bytes) ? bytes.length : ((Indirect) current).length();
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
		return (long) length() - PageBytes.EMPTY_LENGTH;
	}

	@Override
	Page part(int from, int to, PageOwner owner) {
		return new Leaf(PageBytes.range(pack(), from, to), null, owner);
	}

	@Override
	byte[] separator(int index) {
		return PageBytes.separator(pack(), index);
	}

	@Override
	Page join(Page right, PageOwner owner) {
		onChange(owner);
		((Leaf) right).onChange(owner);
		return new Leaf(PageBytes.join(pack(), ((Leaf) right).pack()), null, owner);
	}

	@Override
	byte[] encode(Digester digester) {
		return pack();
	}

	/**
	 * The bytes of a leaf that is very large or has left the heap. Such a leaf has no
	 * write buffer.
	 */
	private record Indirect(Supplier<byte[]> reader, int width, int length, boolean inOverflow) {
	}

}
