package dev.viewstamped.internal.protocol.state;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Write buffer of a B+tree leaf. Holds the inserted and updated entries that are not yet
 * merged into the leaf's encoded bytes. A put copies only a few references, whereas
 * re-encoding would copy the whole page.
 */
final class LeafBuffer {

	private static final int FIRST_CAPACITY = 4;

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
	private int[] places = new int[0];

	private byte[][] values = new byte[0][];

	private int added;

	private int length;

	LeafBuffer(byte[] page) {
		this.page = page;
		this.length = page.length;
	}

	LeafBuffer copy() {
		LeafBuffer copy = new LeafBuffer(this.page);
		byte[][] present = this.replaced;
		copy.replaced = (present != null) ? present.clone() : null;
		copy.keys = this.keys.clone();
		copy.places = this.places.clone();
		copy.values = this.values.clone();
		copy.added = this.added;
		copy.length = this.length;
		return copy;
	}

	/**
	 * Return the number of entries.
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
		if (index >= 0) {
			byte[] value = replaced(index);
			return (value != null) ? value : PageBytes.value(this.page, index);
		}
		int place = find(key);
		return (place >= 0) ? this.values[place] : null;
	}

	private byte @Nullable [] replaced(int index) {
		byte[][] present = this.replaced;
		return (present != null) ? present[index] : null;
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
		int place = find(key);
		if (place >= 0) {
			this.length += value.length - this.values[place].length;
			this.values[place] = value;
			return false;
		}
		insert(-place - 1, key, -index - 1, value);
		return -place == this.added && -index - 1 == PageBytes.width(this.page);
	}

	private void replace(int index, byte[] value) {
		byte[] before = replaced(index);
		this.length += value.length - ((before != null) ? before.length : PageBytes.valueLength(this.page, index));
		byte[][] present = this.replaced;
		if (present == null) {
			present = new byte[PageBytes.width(this.page)][];
			this.replaced = present;
		}
		present[index] = value;
	}

	private void insert(int at, byte[] key, int place, byte[] value) {
		if (this.added == this.keys.length) {
			int capacity = Math.max(FIRST_CAPACITY, 2 * this.added);
			this.keys = Arrays.copyOf(this.keys, capacity);
			this.places = Arrays.copyOf(this.places, capacity);
			this.values = Arrays.copyOf(this.values, capacity);
		}
		int after = this.added - at;
		System.arraycopy(this.keys, at, this.keys, at + 1, after);
		System.arraycopy(this.places, at, this.places, at + 1, after);
		System.arraycopy(this.values, at, this.values, at + 1, after);
		this.keys[at] = key;
		this.places[at] = place;
		this.values[at] = value;
		this.added++;
		this.length += PageBytes.ENTRY_LENGTH + key.length + value.length;
	}

	/**
	 * Encode the page with all buffered changes.
	 */
	byte[] encode() {
		return PageBytes.merge(this.page, this.replaced, this.length, this.added, this.places, this.keys, this.values);
	}

}
