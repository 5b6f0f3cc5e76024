package dev.viewstamped.internal.map;

import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.RangeDecoder;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over stored entries and a command's pending changes to them, in key order.
 *
 * @param <T> the type of the pending values
 */
final class MergedCursor<T> {

	private final Cursor stored;

	private final Iterator<Map.Entry<byte[], @Nullable T>> changes;

	private final int direction;

	/** Whether the stored cursor stands at an entry. */
	private boolean hasStored;

	private Map.@Nullable Entry<byte[], @Nullable T> nextChange;

	/** Whether the stored cursor must advance before it is examined again. */
	private boolean consumed = true;

	/** The key of the current entry, or {@code null} if it has not been extracted. */
	private byte @Nullable [] key = KeyRange.MIN_KEY;

	private @Nullable T pending;

	/**
	 * Create a cursor that is positioned before the first entry of a range.
	 * @param changes the pending values, which override the stored ones, with
	 * {@code null} for removed entries. The map must not be modified while the cursor is
	 * in use
	 */
	MergedCursor(KeyRange range, Tree stored, NavigableMap<byte[], @Nullable T> changes) {
		this.stored = range.cursor(stored);
		this.changes = changes.isEmpty() ? Collections.emptyIterator() : range.select(changes).entrySet().iterator();
		this.direction = range.descending() ? -1 : 1;
		this.nextChange = this.changes.hasNext() ? this.changes.next() : null;
	}

	boolean next() {
		while (true) {
			if (this.consumed) {
				this.hasStored = this.stored.next();
			}
			Map.@Nullable Entry<byte[], @Nullable T> change = this.nextChange;
			int order = (change == null) ? -1
					: !this.hasStored ? 1 : this.direction * Arrays.compareUnsigned(this.stored.key(), change.getKey());
			this.consumed = order <= 0;
			if (change == null || order < 0) {
				this.key = null;
				this.pending = null;
				return this.hasStored;
			}
			this.nextChange = this.changes.hasNext() ? this.changes.next() : null;
			this.key = change.getKey();
			this.pending = change.getValue();
			if (this.pending != null) {
				return true;
			}
		}
	}

	byte[] key() {
		byte[] known = this.key;
		if (known == null) {
			known = this.stored.key();
			this.key = known;
		}
		return known;
	}

	<K> K key(RangeDecoder<K> decoder) {
		byte[] known = this.key;
		return (known != null) ? decoder.decode(known, 0, known.length) : this.stored.key(decoder);
	}

	/**
	 * Return the pending value of the current entry, or {@code null} if the stored value
	 * applies.
	 */
	@Nullable T pending() {
		return this.pending;
	}

	<V> V stored(RangeDecoder<V> decoder) {
		return this.stored.value(decoder);
	}

	byte[] stored() {
		return this.stored.value();
	}

}
