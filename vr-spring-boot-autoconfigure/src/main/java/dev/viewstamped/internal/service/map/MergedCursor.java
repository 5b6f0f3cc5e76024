package dev.viewstamped.internal.service.map;

import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;

import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.PageTree;
import dev.viewstamped.internal.service.key.KeyRange;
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

	/** The key at which the stored cursor stands, or {@code null} at its end. */
	private byte @Nullable [] storedKey;

	private Map.@Nullable Entry<byte[], @Nullable T> nextChange;

	/** Whether the stored cursor must advance before it is examined again. */
	private boolean consumed = true;

	private byte[] key = KeyRange.MIN_KEY;

	private @Nullable T pending;

	/**
	 * Create a cursor that is positioned before the first entry of a range.
	 * @param changes the pending values, which override the stored ones, with
	 * {@code null} for removed entries. The map must not be modified while the cursor is
	 * in use
	 */
	MergedCursor(KeyRange range, PageTree stored, NavigableMap<byte[], @Nullable T> changes) {
		this.stored = range.cursor(stored);
		this.changes = changes.isEmpty() ? Collections.emptyIterator() : range.select(changes).entrySet().iterator();
		this.direction = range.descending() ? -1 : 1;
		this.nextChange = this.changes.hasNext() ? this.changes.next() : null;
	}

	boolean next() {
		while (true) {
			if (this.consumed) {
				this.storedKey = this.stored.next() ? this.stored.key() : null;
			}
			byte[] candidate = this.storedKey;
			Map.@Nullable Entry<byte[], @Nullable T> change = this.nextChange;
			int order = (change == null) ? -1
					: (candidate == null) ? 1 : this.direction * Arrays.compareUnsigned(candidate, change.getKey());
			this.consumed = order <= 0;
			if (change == null || order < 0) {
				this.key = (candidate != null) ? candidate : this.key;
				this.pending = null;
				return candidate != null;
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
		return this.key;
	}

	/**
	 * Return the pending value of the current entry, or {@code null} if the stored value
	 * applies.
	 */
	@Nullable T pending() {
		return this.pending;
	}

	byte[] stored() {
		return this.stored.value();
	}

}
