package dev.viewstamped.internal.map;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.Predicate;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the ranges of a tree in which a command has removed all entries, one for
 * each direction. With it, a command that drains a queue does not scan them each time.
 */
final class EmptyRanges {

	private KeyRange head = new KeyRange(KeyRange.MIN_KEY, KeyRange.MIN_KEY, false);

	private KeyRange tail = this.head;

	void added(byte[] key) {
		if (this.head.contains(key)) {
			this.head = this.head.before(key);
		}
		if (this.tail.contains(key)) {
			this.tail = this.tail.before(key);
		}
	}

	/**
	 * Skip the removed entries with which a scan of a range would start.
	 * @param changes the command's changes to the tree
	 * @return a range that yields the same entries
	 */
	<T extends @Nullable Object> KeyRange skip(KeyRange range, Tree stored, NavigableMap<byte[], T> changes,
			Predicate<T> removed) {
		KeyRange rest = skipKnown(range);
		for (Map.Entry<byte[], T> next : rest.select(changes).entrySet()) {
			if (!removed.test(next.getValue()) || rest.before(next.getKey()).cursor(stored).next()) {
				break;
			}
			rest = rest.after(next.getKey());
			if (range.descending()) {
				this.tail = new KeyRange(next.getKey(), range.to(), true);
			}
			else {
				this.head = new KeyRange(range.from(), rest.from(), false);
			}
		}
		return rest;
	}

	private KeyRange skipKnown(KeyRange range) {
		if (range.descending()) {
			return Arrays.equals(range.to(), this.tail.to()) ? new KeyRange(range.from(), this.tail.from(), true)
					: range;
		}
		return this.head.contains(range.from())
				? new KeyRange(Objects.requireNonNull(this.head.to()), range.to(), false) : range;
	}

}
