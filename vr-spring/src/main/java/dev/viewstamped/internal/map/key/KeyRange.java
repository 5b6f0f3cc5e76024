package dev.viewstamped.internal.map.key;

import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.NavigableMap;

import dev.viewstamped.InvalidCursorException;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.MergedCursor;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * A range of encoded keys and the direction in which it is read.
 *
 * @param from the inclusive lower bound
 * @param to the exclusive upper bound, or {@code null} for none
 * @param descending whether the range is read from its upper bound
 */
public record KeyRange(byte[] from, byte @Nullable [] to, boolean descending) {

	/** Sorts before all other keys. */
	public static final byte[] MIN_KEY = {};

	public static final KeyRange ALL = new KeyRange(MIN_KEY, null, false);

	/**
	 * Return the range of all keys that start with the given bytes.
	 */
	public static KeyRange startingWith(byte[] prefix) {
		int length = prefix.length;
		while (length > 0 && prefix[length - 1] == (byte) 0xff) {
			length--;
		}
		if (length == 0) {
			return new KeyRange(prefix, null, false);
		}
		byte[] to = Arrays.copyOf(prefix, length);
		to[length - 1]++;
		return new KeyRange(prefix, to, false);
	}

	/**
	 * Return the smallest key that is greater than the given one.
	 */
	public static byte[] successor(byte[] key) {
		return Arrays.copyOf(key, key.length + 1);
	}

	public static byte[] concat(byte[] first, byte[] second) {
		byte[] both = Arrays.copyOf(first, first.length + second.length);
		System.arraycopy(second, 0, both, first.length, second.length);
		return both;
	}

	public boolean contains(byte[] key) {
		return Arrays.compareUnsigned(key, this.from) >= 0
				&& (this.to == null || Arrays.compareUnsigned(key, this.to) < 0);
	}

	/**
	 * Return the part of this range that is also in another.
	 */
	public KeyRange within(KeyRange other) {
		byte[] start = (Arrays.compareUnsigned(this.from, other.from) > 0) ? this.from : other.from;
		byte[] end = (other.to == null || (this.to != null && Arrays.compareUnsigned(this.to, other.to) < 0)) ? this.to
				: other.to;
		return new KeyRange(start, (end == null || Arrays.compareUnsigned(start, end) < 0) ? end : start,
				this.descending);
	}

	public KeyRange inDescendingOrder() {
		return new KeyRange(this.from, this.to, true);
	}

	/**
	 * Return the part of this range that follows a key in its direction. The key need not
	 * be in the range.
	 */
	public KeyRange after(byte[] key) {
		if (this.descending) {
			return (this.to == null || Arrays.compareUnsigned(key, this.to) < 0) ? new KeyRange(this.from, key, true)
					: this;
		}
		return (Arrays.compareUnsigned(key, this.from) >= 0) ? new KeyRange(successor(key), this.to, false) : this;
	}

	/**
	 * Return the part of this range that precedes one of its keys in its direction.
	 */
	public KeyRange before(byte[] key) {
		return this.descending ? new KeyRange(successor(key), this.to, true) : new KeyRange(this.from, key, false);
	}

	/**
	 * Return the part of this range that follows a paging cursor.
	 * @param position a result of {@link #position}, or {@code null} or an empty string
	 * for the whole range
	 * @throws InvalidCursorException if the string is not such a result
	 */
	public KeyRange afterPosition(@Nullable String position) {
		if (position == null || position.isEmpty()) {
			return this;
		}
		if (!isPosition(position)) {
			throw new InvalidCursorException(
					"'%.100s' is not a cursor. Pass the nextCursor of a page, or null for the first page"
						.formatted(position));
		}
		return after(Base64.getUrlDecoder().decode(position.substring(1)));
	}

	/**
	 * Encode a key as a paging cursor: a URL-safe string that is never empty.
	 */
	public static String position(byte[] key) {
		return "c" + Base64.getUrlEncoder().withoutPadding().encodeToString(key);
	}

	/**
	 * Return whether a string may be a result of {@link #position}.
	 */
	public static boolean isPosition(String text) {
		return text.matches("c[\\w-]*") && text.length() % 4 != 2;
	}

	public Cursor cursor(Tree tree) {
		return tree.cursor((this.from.length > 0) ? this.from : null, this.to, this.descending);
	}

	/**
	 * Iterate over this range of a tree and of the changes to it, which must not be
	 * modified meanwhile.
	 */
	public <T> MergedCursor<T> cursor(Tree tree, NavigableMap<byte[], @Nullable T> changes) {
		return new MergedCursor<>(cursor(tree),
				changes.isEmpty() ? Collections.emptyIterator() : select(changes).entrySet().iterator(),
				this.descending);
	}

	/**
	 * Return a view of the entries of a sorted map that are in this range, in its
	 * direction.
	 */
	public <T extends @Nullable Object> NavigableMap<byte[], T> select(NavigableMap<byte[], T> map) {
		byte[] end = (this.to != null && Arrays.compareUnsigned(this.to, this.from) < 0) ? this.from : this.to;
		NavigableMap<byte[], T> part = (end != null) ? map.subMap(this.from, true, end, false)
				: map.tailMap(this.from, true);
		return this.descending ? part.descendingMap() : part;
	}

}
