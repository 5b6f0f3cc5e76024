package dev.viewstamped.internal.protocol.state;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Binary format of a B+tree page. A page is one byte array with keys in ascending order
 * and a value for each key. The format is the same in memory, on the network and on disk,
 * and digests are computed from it. Equal entries produce equal bytes.
 *
 * <pre>
 * int     height in the tree (8 bits), number n of entries (24 bits)
 * int[]   2n + 1 offsets: where the keys begin, then the values, then the end
 * byte[]  the keys, and after them the values
 * </pre>
 *
 * A lookup is therefore a binary search directly in the bytes, where the keys are
 * contiguous.
 */
final class PageBytes {

	/** The length of a page without entries. */
	static final int EMPTY_LENGTH = 2 * Integer.BYTES;

	/** The overhead of an entry in addition to its key and value. */
	static final int ENTRY_LENGTH = 2 * Integer.BYTES;

	private static final int WIDTH_BITS = 24;

	private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

	private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

	private PageBytes() {
	}

	/**
	 * Encode entries.
	 * @param height the height of the page, which is 0 for a leaf
	 */
	static byte[] of(int height, byte[][] keys, byte[][] values) {
		Writer writer = new Writer(height, keys.length, EMPTY_LENGTH + length(keys, values));
		writer.add(keys);
		writer.add(values);
		return writer.page;
	}

	static int height(byte[] page) {
		return (int) INT.get(page, 0) >>> WIDTH_BITS;
	}

	static int width(byte[] page) {
		return (int) INT.get(page, 0) & ((1 << WIDTH_BITS) - 1);
	}

	/**
	 * Find a key.
	 * @return the index of the key or, if it is absent, {@code -index - 1} of the first
	 * greater key
	 */
	static int find(byte[] page, byte[] key) {
		int low = 0;
		int high = width(page) - 1;
		while (low <= high) {
			int middle = (low + high) >>> 1;
			int order = compare(page, middle, key);
			if (order == 0) {
				return middle;
			}
			if (order < 0) {
				low = middle + 1;
			}
			else {
				high = middle - 1;
			}
		}
		return -low - 1;
	}

	/**
	 * Compare the key at an index with another key. Equivalent to
	 * {@link Arrays#compareUnsigned}, whose setup alone costs more than this method does
	 * for a typical key.
	 */
	static int compare(byte[] page, int index, byte[] key) {
		int from = offset(page, index);
		int to = offset(page, index + 1);
		int common = Math.min(to - from, key.length);
		if (common < Long.BYTES) {
			for (int at = 0; at < common; at++) {
				if (page[from + at] != key[at]) {
					return Byte.compareUnsigned(page[from + at], key[at]);
				}
			}
			return to - from - key.length;
		}
		int last = common - Long.BYTES;
		// Compare 8 bytes at a time. The last step may reread bytes already found equal
		for (int at = 0;; at = Math.min(at + Long.BYTES, last)) {
			long left = (long) LONG.get(page, from + at);
			long right = (long) LONG.get(key, at);
			if (left != right) {
				return Long.compareUnsigned(left, right);
			}
			if (at == last) {
				return to - from - key.length;
			}
		}
	}

	static byte[] key(byte[] page, int index) {
		return string(page, index);
	}

	static byte[] value(byte[] page, int index) {
		return string(page, width(page) + index);
	}

	static <T> T key(byte[] page, int index, RangeDecoder<T> decoder) {
		return decoder.decode(page, offset(page, index), offset(page, index + 1));
	}

	static <T> T value(byte[] page, int index, RangeDecoder<T> decoder) {
		return key(page, width(page) + index, decoder);
	}

	static int valueLength(byte[] page, int index) {
		int string = width(page) + index;
		return offset(page, string + 1) - offset(page, string);
	}

	/**
	 * Return the shortest key that separates two adjacent keys.
	 * @param index the index of the second key, at least 1
	 * @return a key that is greater than the first and not greater than the second
	 */
	static byte[] separator(byte[] page, int index) {
		int begin = offset(page, index);
		int end = offset(page, index + 1);
		int common = Arrays.mismatch(page, offset(page, index - 1), begin, page, begin, end);
		return Arrays.copyOfRange(page, begin, begin + common + 1);
	}

	/**
	 * Return the encoded size of a range of entries.
	 */
	static int length(byte[] page, int from, int to) {
		int width = width(page);
		return ENTRY_LENGTH * (to - from) + offset(page, to) - offset(page, from) + offset(page, width + to)
				- offset(page, width + from);
	}

	/**
	 * Replace a range of entries.
	 * @param index the index of the first entry to replace
	 */
	static byte[] splice(byte[] page, int index, int removed, byte[][] keys, byte[][] values) {
		int width = width(page);
		int after = index + removed;
		Writer writer = new Writer(height(page), width - removed + keys.length,
				page.length - length(page, index, after) + length(keys, values));
		writer.copy(page, 0, index);
		writer.add(keys);
		writer.copy(page, after, width + index);
		writer.add(values);
		writer.copy(page, width + after, 2 * width);
		return writer.page;
	}

	/**
	 * Replace values.
	 * @param values the new value for each entry, or {@code null} to leave that entry
	 * unchanged
	 */
	static byte[] withValues(byte[] page, byte[] @Nullable [] values) {
		int length = page.length;
		for (int i = 0; i < values.length; i++) {
			byte[] value = values[i];
			length += (value != null) ? value.length - valueLength(page, i) : 0;
		}
		return merge(page, values, length, 0, new int[0], new byte[0][], new byte[0][]);
	}

	/**
	 * Replace values and add entries.
	 * @param replaced the new value for each existing entry, or {@code null} to leave
	 * that entry unchanged. The array itself is {@code null} if no value changes.
	 * @param insertionPoints for each added key, the index of the next greater key in the
	 * page
	 */
	static byte[] merge(byte[] page, byte @Nullable [] @Nullable [] replaced, int length, int added,
			int[] insertionPoints, byte[][] keys, byte[][] values) {
		int width = width(page);
		Writer writer = new Writer(height(page), width + added, length);
		int copied = 0;
		for (int i = 0; i < added; i++) {
			writer.copy(page, copied, insertionPoints[i]);
			writer.add(keys[i]);
			copied = insertionPoints[i];
		}
		writer.copy(page, copied, width);
		copied = width;
		int next = 0;
		for (int i = 0; i <= width; i++) {
			for (; next < added && insertionPoints[next] == i; next++) {
				writer.copy(page, copied, width + i);
				writer.add(values[next]);
				copied = width + i;
			}
			byte[] value = (replaced != null && i < width) ? replaced[i] : null;
			if (value != null) {
				writer.copy(page, copied, width + i);
				writer.add(value);
				copied = width + i + 1;
			}
		}
		writer.copy(page, copied, 2 * width);
		return writer.page;
	}

	/**
	 * Overwrite a value in a page that is not shared.
	 * @return {@code false} if the page has no value of the same length for the key
	 */
	static boolean overwrite(byte[] page, byte[] key, byte[] value) {
		int index = find(page, key);
		if (index < 0 || valueLength(page, index) != value.length) {
			return false;
		}
		System.arraycopy(value, 0, page, offset(page, width(page) + index), value.length);
		return true;
	}

	/**
	 * Change the value of the last entry.
	 */
	static byte[] withLastValue(byte[] page, ValueDelta delta) {
		byte[] changed = new ValueDelta(lastValueStart(page) + delta.prefix(), delta.middle(), delta.suffix())
			.applyTo(page);
		INT.set(changed, Integer.BYTES * (2 * width(page) + 1), changed.length);
		return changed;
	}

	static int lastValueStart(byte[] page) {
		return offset(page, 2 * width(page) - 1);
	}

	static byte[] range(byte[] page, int from, int to) {
		int width = width(page);
		Writer writer = new Writer(height(page), to - from, EMPTY_LENGTH + length(page, from, to));
		writer.copy(page, from, to);
		writer.copy(page, width + from, width + to);
		return writer.page;
	}

	/**
	 * Merge two sibling pages of the same height.
	 * @param right the page with the greater keys
	 */
	static byte[] join(byte[] left, byte[] right) {
		int leftWidth = width(left);
		int rightWidth = width(right);
		Writer writer = new Writer(height(left), leftWidth + rightWidth, left.length + right.length - EMPTY_LENGTH);
		writer.copy(left, 0, leftWidth);
		writer.copy(right, 0, rightWidth);
		writer.copy(left, leftWidth, 2 * leftWidth);
		writer.copy(right, rightWidth, 2 * rightWidth);
		return writer.page;
	}

	private static int length(byte[][] keys, byte[][] values) {
		int length = ENTRY_LENGTH * keys.length;
		for (int i = 0; i < keys.length; i++) {
			length += keys[i].length + values[i].length;
		}
		return length;
	}

	private static byte[] string(byte[] page, int index) {
		return Arrays.copyOfRange(page, offset(page, index), offset(page, index + 1));
	}

	/** Return the offset of a key or value. Values are indexed after all keys. */
	private static int offset(byte[] page, int index) {
		return (int) INT.get(page, Integer.BYTES * (index + 1));
	}

	/**
	 * Writes keys and values sequentially, along with their offsets.
	 */
	private static final class Writer {

		private final byte[] page;

		private int next;

		private int position;

		Writer(int height, int width, int length) {
			this.page = new byte[length];
			this.position = EMPTY_LENGTH + ENTRY_LENGTH * width;
			INT.set(this.page, 0, height << WIDTH_BITS | width);
			end(0);
		}

		void add(byte[][] strings) {
			for (byte[] string : strings) {
				add(string);
			}
		}

		void add(byte[] string) {
			System.arraycopy(string, 0, this.page, this.position, string.length);
			end(string.length);
		}

		/** Copy a contiguous run of keys or values from another page. */
		void copy(byte[] from, int first, int end) {
			int begin = offset(from, first);
			int length = offset(from, end) - begin;
			System.arraycopy(from, begin, this.page, this.position, length);
			int shift = this.position - begin;
			int slot = this.next;
			for (int i = first + 1; i <= end; i++) {
				INT.set(this.page, Integer.BYTES * ++slot, offset(from, i) + shift);
			}
			this.next = slot;
			this.position += length;
		}

		private void end(int length) {
			this.position += length;
			this.next++;
			INT.set(this.page, Integer.BYTES * this.next, this.position);
		}

	}

}
