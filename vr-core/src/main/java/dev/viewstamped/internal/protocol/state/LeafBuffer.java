package dev.viewstamped.internal.protocol.state;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Write buffer of a B+tree leaf. Holds the inserted and updated entries that are not yet
 * merged into the leaf's encoded bytes. A put copies only a few references, whereas
 * re-encoding would copy the whole page.
 */
final class LeafBuffer {

	private static final int INITIAL_CAPACITY = 4;

	private static final int PAGE_PER_BUFFER = 6;

	private static final int MIN_CAPACITY_BYTES = 192;

	private static final int REFERENCE_BYTES = 4;

	/** The heap overhead of one buffered byte array: its header and a reference. */
	private static final int ARRAY_BYTES = 24;

	private final byte[] page;

	/**
	 * New values for keys in the page, by index, or {@code null} if there are none.
	 */
	private byte @Nullable [] @Nullable [] replaced;

	/** Keys that are not in the page, in ascending order. */
	private byte[][] keys = new byte[0][];

	/**
	 * The insertion point of each new key, which is the index of the next greater key in
	 * the page.
	 */
	private int[] insertionPoints = new int[0];

	private byte[][] values = new byte[0][];

	/**
	 * A buffered partial update of the value in a single-entry leaf, or {@code null}. If
	 * it is set, the buffer holds no other changes.
	 */
	private @Nullable ValueDelta delta;

	private int added;

	private int length;

	/** The size of the buffered keys and values. */
	private int heldBytes;

	LeafBuffer(byte[] page) {
		this.page = page;
		this.length = page.length;
	}

	/**
	 * Return a buffer that adds a delta to the value of a single-entry page. The new
	 * value is computed only when it is needed, which is rare on a backup.
	 * @param buffer the page's current buffer, which has no changes other than a delta
	 */
	static LeafBuffer withDelta(byte[] page, @Nullable LeafBuffer buffer, ValueDelta next) {
		ValueDelta earlier = (buffer != null) ? buffer.delta : null;
		LeafBuffer changed = new LeafBuffer((buffer != null) ? buffer.page : page);
		int start = PageBytes.lastValueStart(changed.page);
		changed.delta = (earlier != null) ? earlier.andThen(next, changed.page, start) : next;
		changed.length = start + next.length();
		changed.heldBytes = changed.delta.middle().length;
		return changed;
	}

	/**
	 * Return whether the buffer wastes so much memory that it is worth copying the page.
	 */
	boolean isFull() {
		int references = (this.replaced != null) ? this.replaced.length * REFERENCE_BYTES : 0;
		return this.heldBytes + references > Math.max(this.page.length / PAGE_PER_BUFFER, MIN_CAPACITY_BYTES);
	}

	boolean hasDelta() {
		return this.delta != null;
	}

	LeafBuffer copy() {
		LeafBuffer copy = new LeafBuffer(this.page);
		byte[][] current = this.replaced;
		copy.replaced = (current != null) ? current.clone() : null;
		copy.keys = this.keys.clone();
		copy.insertionPoints = this.insertionPoints.clone();
		copy.values = this.values.clone();
		copy.added = this.added;
		copy.length = this.length;
		copy.heldBytes = this.heldBytes;
		return copy;
	}

	/**
	 * Return the number of entries in the page, including the buffered ones.
	 */
	int width() {
		return PageBytes.width(this.page) + this.added;
	}

	/**
	 * Return the length of the array that {@link #encode()} produces.
	 */
	int length() {
		return this.length;
	}

	boolean contains(byte[] key) {
		return PageBytes.find(this.page, key) >= 0 || find(key) >= 0;
	}

	byte @Nullable [] get(byte[] key) {
		int index = PageBytes.find(this.page, key);
		if (index >= 0 && this.delta != null) {
			return this.delta.applyTo(this.page, PageBytes.lastValueStart(this.page));
		}
		if (index >= 0) {
			byte[] value = replaced(index);
			return (value != null) ? value : PageBytes.value(this.page, index);
		}
		int position = find(key);
		return (position >= 0) ? this.values[position] : null;
	}

	private byte @Nullable [] replaced(int index) {
		byte[][] current = this.replaced;
		return (current != null) ? current[index] : null;
	}

	private int find(byte[] key) {
		return Arrays.binarySearch(this.keys, 0, this.added, key, Arrays::compareUnsigned);
	}

	/**
	 * Set the value of a key.
	 * @return whether the key is new and greater than all other keys
	 */
	boolean put(byte[] key, byte[] value) {
		int index = PageBytes.find(this.page, key);
		if (index >= 0) {
			replace(index, value);
			return false;
		}
		int position = find(key);
		if (position >= 0) {
			this.length += value.length - this.values[position].length;
			this.heldBytes += value.length - this.values[position].length;
			this.values[position] = value;
			return false;
		}
		insert(-position - 1, key, -index - 1, value);
		return -position == this.added && -index - 1 == PageBytes.width(this.page);
	}

	private void replace(int index, byte[] value) {
		byte[] before = replaced(index);
		this.length += value.length - ((before != null) ? before.length : PageBytes.valueLength(this.page, index));
		this.heldBytes += value.length + ((before != null) ? -before.length : ARRAY_BYTES);
		byte[][] current = this.replaced;
		if (current == null) {
			current = new byte[PageBytes.width(this.page)][];
			this.replaced = current;
		}
		current[index] = value;
	}

	private void insert(int at, byte[] key, int position, byte[] value) {
		if (this.added == this.keys.length) {
			int capacity = Math.max(INITIAL_CAPACITY, 2 * this.added);
			this.keys = Arrays.copyOf(this.keys, capacity);
			this.insertionPoints = Arrays.copyOf(this.insertionPoints, capacity);
			this.values = Arrays.copyOf(this.values, capacity);
		}
		int after = this.added - at;
		System.arraycopy(this.keys, at, this.keys, at + 1, after);
		System.arraycopy(this.insertionPoints, at, this.insertionPoints, at + 1, after);
		System.arraycopy(this.values, at, this.values, at + 1, after);
		this.keys[at] = key;
		this.insertionPoints[at] = position;
		this.values[at] = value;
		this.added++;
		this.heldBytes += 2 * ARRAY_BYTES + key.length + value.length;
		this.length += PageBytes.ENTRY_LENGTH + key.length + value.length;
	}

	/**
	 * Encode the page with all buffered changes.
	 */
	byte[] encode() {
		if (this.delta != null) {
			return PageBytes.withLastValue(this.page, this.delta);
		}
		return PageBytes.merge(this.page, this.replaced, this.length, this.added, this.insertionPoints, this.keys,
				this.values);
	}

}
