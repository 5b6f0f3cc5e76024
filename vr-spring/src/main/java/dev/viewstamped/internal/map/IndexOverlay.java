package dev.viewstamped.internal.map;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

import dev.viewstamped.internal.map.EntryScan.PendingEntry;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * A command's uncommitted view of one index, for the entries that it has accessed. It
 * lets the command see its own changes through the index, and exists only if the command
 * reads the index.
 */
final class IndexOverlay<V> {

	private final MapIndex<?, ?, V> index;

	private final Tree stored;

	/**
	 * The entries by key in the index tree, with {@code null} for removed index entries.
	 */
	private final TreeMap<byte[], @Nullable PendingEntry<V>> positions = new TreeMap<>(Arrays::compareUnsigned);

	/** The index keys with which each entry appears in {@link #positions}. */
	private final Map<byte[], List<byte[]>> indexKeys = new TreeMap<>(Arrays::compareUnsigned);

	/**
	 * The entries to index again before the next scan, because they were accessed since
	 * the last scan or can be modified in place.
	 */
	private final Map<byte[], Unsettled<V>> unsettled = new TreeMap<>(Arrays::compareUnsigned);

	IndexOverlay(MapIndex<?, ?, V> index, Tree stored) {
		this.index = index;
		this.stored = stored;
	}

	void accessed(byte[] key, ManagedValue<V> value) {
		this.unsettled.put(key, new Unsettled<>(value, null));
	}

	/**
	 * Return a snapshot of the pending positions in a range.
	 */
	NavigableMap<byte[], @Nullable PendingEntry<V>> snapshot(KeyRange range) {
		this.unsettled.entrySet().removeIf(this::settle);
		return new TreeMap<>(new KeyRange(range.from(), range.to(), false).select(this.positions));
	}

	/**
	 * Update an entry's positions in the index. Every scan does this for every mutable
	 * value, so nothing is encoded unless the indexed values have changed.
	 * @return whether the positions stay valid until the entry is accessed again
	 */
	private boolean settle(Map.Entry<byte[], Unsettled<V>> entry) {
		Unsettled<V> known = entry.getValue();
		V value = known.managed().value();
		if (value == null || this.index.map().valueCodec().isImmutable(value)) {
			update(entry.getKey(), value);
			return true;
		}
		List<?> indexed = new ArrayList<>(this.index.indexedValues(value));
		if (!indexed.equals(known.indexed())) {
			update(entry.getKey(), value);
			entry.setValue(new Unsettled<>(known.managed(), indexed));
		}
		return false;
	}

	private void update(byte[] key, @Nullable V value) {
		List<byte[]> after = this.index.indexKeys(key, value);
		List<byte[]> before = this.indexKeys.put(key, after);
		for (byte[] indexKey : (before != null) ? before : IndexTree.indexKeys(this.stored, key)) {
			this.positions.put(IndexTree.position(indexKey, key), null);
		}
		if (value != null) {
			after.forEach((indexKey) -> this.positions.put(IndexTree.position(indexKey, key),
					new PendingEntry<>(key, value)));
		}
	}

	/**
	 * A map entry whose positions in the index may be out of date.
	 *
	 * @param managed the entry
	 * @param indexed the indexed values at the last scan, or {@code null} if the entry
	 * was accessed since
	 */
	private record Unsettled<V>(ManagedValue<V> managed, @Nullable List<?> indexed) {
	}

}
