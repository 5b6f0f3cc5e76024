package dev.viewstamped.internal.map;

import java.util.Objects;
import java.util.function.Predicate;

import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.protocol.state.MergedCursor;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the unexpired entries in a range of a map or an index, including the
 * current command's changes. Values are decoded on request.
 */
final class EntryScan<V> {

	private final StateView view;

	private final TypedMap<?, V> map;

	private final MergedCursor<PendingEntry<V>> cursor;

	private final boolean throughIndex;

	private final ExpiryTimes expiry;

	private @Nullable Predicate<byte[]> filter;

	/**
	 * Create a scan.
	 * @param throughIndex whether the cursor iterates over the positions of an
	 * {@link IndexTree}
	 */
	EntryScan(StateView view, TypedMap<?, V> map, MergedCursor<PendingEntry<V>> cursor, boolean throughIndex) {
		this.view = view;
		this.map = map;
		this.cursor = cursor;
		this.throughIndex = throughIndex;
		this.expiry = view.expiry(map);
	}

	/**
	 * Skip the entries whose encoded key does not match, if there is a test.
	 */
	EntryScan<V> filter(@Nullable Predicate<byte[]> matches) {
		this.filter = matches;
		return this;
	}

	boolean next() {
		this.map.handlers().requireSame(this.view.root(), this.map.name());
		while (this.cursor.next()) {
			if (this.filter != null && !this.filter.test(key())) {
				continue;
			}
			if (this.cursor.pending() != null || this.expiry.count() == 0 || !this.expiry.isExpired(key())) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Advance past entries without decoding them.
	 * @return their number, which is less than asked for at the end of the range
	 */
	long skip(long count) {
		this.map.handlers().requireSame(this.view.root(), this.map.name());
		if (this.filter == null && (this.expiry.count() == 0
				|| (!this.view.isRemote() && this.expiry.firstNanos() > this.expiry.nowNanos()))) {
			return this.cursor.skip(count);
		}
		long skipped = 0;
		while (skipped < count && next()) {
			skipped++;
		}
		return skipped;
	}

	/**
	 * Return the current key in the scanned tree, which may be an index and not the map.
	 */
	byte[] position() {
		return this.cursor.key();
	}

	byte[] key() {
		PendingEntry<V> pending = this.cursor.pending();
		if (pending != null) {
			return pending.key();
		}
		return this.throughIndex ? IndexTree.keyAt(position(), this.cursor.stored()) : position();
	}

	<K> K key(KeyCodec<K> codec) {
		return this.view.counted(this.map, this.throughIndex ? codec.decode(key()) : this.cursor.key(codec), 0);
	}

	V value() {
		PendingEntry<V> pending = this.cursor.pending();
		if (pending != null) {
			return pending.value();
		}
		if (!this.throughIndex) {
			return this.view.valueAt(this.map, this.cursor);
		}
		byte[] key = key();
		return this.view.valueOf(this.map, key,
				Objects.requireNonNull(this.view.tree(this.map.name()).get(key), "An index refers to a missing entry"));
	}

	/**
	 * An entry that the current command has read or written.
	 */
	record PendingEntry<V>(byte[] key, V value) {
	}

}
