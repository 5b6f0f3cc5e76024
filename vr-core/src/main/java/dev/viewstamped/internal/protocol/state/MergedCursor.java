package dev.viewstamped.internal.protocol.state;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Iterates over stored entries and pending changes to them, in key order.
 *
 * @param <T> the type of the pending values
 */
public final class MergedCursor<T> {

	private final Cursor stored;

	private final Iterator<Map.Entry<byte[], @Nullable T>> changes;

	private final int direction;

	/** Whether the cursor over the stored entries is positioned at an entry. */
	private boolean hasStored;

	private Map.@Nullable Entry<byte[], @Nullable T> nextChange;

	/** Whether the stored cursor must advance before it is examined again. */
	private boolean consumed = true;

	/** The key of the current entry, or {@code null} if it has not been extracted. */
	private byte @Nullable [] key = new byte[0];

	private @Nullable T pending;

	/**
	 * Create a cursor that is positioned before the first entry of a range.
	 * @param changes the pending values of the same range in the same direction, which
	 * override the stored ones, with {@code null} for removed entries
	 */
	public MergedCursor(Cursor stored, Iterator<Map.Entry<byte[], @Nullable T>> changes, boolean descending) {
		this.stored = stored;
		this.changes = changes;
		this.direction = descending ? -1 : 1;
		this.nextChange = this.changes.hasNext() ? this.changes.next() : null;
	}

	public boolean next() {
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

	/** Variant of {@link Cursor#skip}, which is as fast behind the last change. */
	public long skip(long count) {
		long skipped = 0;
		for (; skipped < count && (this.nextChange != null || !this.consumed); skipped++) {
			if (!next()) {
				return skipped;
			}
		}
		return skipped + this.stored.skip(count - skipped);
	}

	public byte[] key() {
		byte[] known = this.key;
		if (known == null) {
			known = this.stored.key();
			this.key = known;
		}
		return known;
	}

	public <K> K key(RangeDecoder<K> decoder) {
		byte[] known = this.key;
		return (known != null) ? decoder.decode(known, 0, known.length) : this.stored.key(decoder);
	}

	/**
	 * Return the pending value of the current entry, or {@code null} if the stored value
	 * applies.
	 */
	public @Nullable T pending() {
		return this.pending;
	}

	public <V> V stored(RangeDecoder<V> decoder) {
		return this.stored.value(decoder);
	}

	public byte[] stored() {
		return this.stored.value();
	}

}
