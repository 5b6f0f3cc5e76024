package dev.viewstamped.internal.map;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import dev.viewstamped.internal.map.EntryScan.PendingEntry;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.MergedCursor;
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

	private final EmptyRanges emptyRanges = new EmptyRanges();

	/**
	 * The command's changes to the index tree. Each key is an index key plus a map key,
	 * and leads to the map entry, or to {@code null} if it was removed from the index.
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
	 * Iterate over a range of the index tree, with a snapshot of the command's changes.
	 */
	MergedCursor<PendingEntry<V>> cursor(KeyRange range) {
		this.unsettled.entrySet().removeIf(this::settle);
		KeyRange rest = this.emptyRanges.skip(range, this.stored, this.positions, Objects::isNull);
		return rest.cursor(this.stored,
				new TreeMap<>(new KeyRange(rest.from(), rest.to(), false).select(this.positions)));
	}

	/**
	 * Index a map entry again. Mutable values are checked before every scan, so the index
	 * keys are encoded only if the index function's result has changed.
	 * @return {@code true} if the value is immutable or removed, and so needs no further
	 * check until the command accesses it again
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
			for (byte[] indexKey : after) {
				byte[] position = IndexTree.position(indexKey, key);
				this.positions.put(position, new PendingEntry<>(key, value));
				this.emptyRanges.added(position);
			}
		}
	}

	/**
	 * A map entry whose index keys may be out of date.
	 *
	 * @param managed the entry
	 * @param indexed the index function's result at the last scan, or {@code null} if the
	 * entry was accessed since
	 */
	private record Unsettled<V>(ManagedValue<V> managed, @Nullable List<?> indexed) {
	}

}
