package dev.viewstamped.internal.protocol.state;

import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * One map of the {@link SpeculativeState}: the applied entries, overlaid with the changes
 * that are not applied yet. The changes are kept in a hash map until the first range
 * read, and in a sorted map from then on.
 */
final class OverlayTree implements Tree {

	private final Supplier<PageTree> applied;

	/** The quota area to which this map's size is charged, if any. */
	private final @Nullable StateArea area;

	/** The last change to each key. */
	private Map<Key, Change> changes = new HashMap<>();

	private long sequence;

	private long addedEntries;

	private long addedBytes;

	OverlayTree(Supplier<PageTree> applied, @Nullable StateArea area) {
		this.applied = applied;
		this.area = area;
	}

	/**
	 * Return a copy that later changes do not affect.
	 * @param shared a snapshot of the applied entries
	 */
	OverlayTree copy(PageTree shared) {
		OverlayTree copy = new OverlayTree(() -> shared, this.area);
		copy.changes.putAll(this.changes);
		copy.addedEntries = this.addedEntries;
		copy.addedBytes = this.addedBytes;
		return copy;
	}

	boolean hasChanges() {
		return !this.changes.isEmpty();
	}

	/**
	 * Add the size of the pending changes to the total of this map's quota area.
	 */
	void addSizeTo(long[] areaBytes) {
		if (this.area != null) {
			areaBytes[this.area.index()] += this.addedBytes;
		}
	}

	/**
	 * Add a change.
	 * @param before the current value of the key
	 * @param after the new value, or {@code null} to remove the entry
	 * @return a callback that removes the change from this overlay, to be run once this
	 * change and all earlier ones have been applied
	 */
	Runnable change(byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
		int entries = ((after != null) ? 1 : 0) - ((before != null) ? 1 : 0);
		long bytes = sizeOf(key, after) - sizeOf(key, before);
		long sequence = ++this.sequence;
		Key hashed = new Key(key);
		this.changes.put(hashed, new Change(after, sequence));
		this.addedEntries += entries;
		this.addedBytes += bytes;
		return () -> {
			this.changes.computeIfPresent(hashed, (_, last) -> (last.sequence != sequence) ? last : null);
			this.addedEntries -= entries;
			this.addedBytes -= bytes;
		};
	}

	private static long sizeOf(byte[] key, byte @Nullable [] value) {
		return (value != null) ? (long) key.length + value.length + StateSize.ENTRY_OVERHEAD_BYTES : 0;
	}

	@Override
	public byte @Nullable [] get(byte[] key) {
		Change change = this.changes.get(new Key(key));
		return (change != null) ? change.value : this.applied.get().get(key);
	}

	@Override
	public boolean contains(byte[] key) {
		Change change = this.changes.get(new Key(key));
		return (change != null) ? change.value != null : this.applied.get().contains(key);
	}

	@Override
	public long size() {
		return this.applied.get().size() + this.addedEntries;
	}

	@Override
	public long sizeBytes() {
		return this.applied.get().sizeBytes() + this.addedBytes;
	}

	@Override
	public Cursor cursor(byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive, boolean descending) {
		NavigableMap<Key, Change> sorted = (this.changes instanceof NavigableMap<Key, Change> known) ? known
				: new TreeMap<>(this.changes);
		this.changes = sorted;
		Key from = new Key((fromInclusive != null) ? fromInclusive : new byte[0]);
		Key to = (toExclusive != null) ? new Key(toExclusive) : null;
		NavigableMap<Key, Change> range = (to == null) ? sorted.tailMap(from, true)
				: sorted.subMap(from, true, (to.compareTo(from) > 0) ? to : from, false);
		Iterator<Map.Entry<Key, Change>> entries = (descending ? range.descendingMap() : range).entrySet().iterator();
		return new OverlayCursor(
				new MergedCursor<>(this.applied.get().cursor(fromInclusive, toExclusive, descending), new Iterator<>() {

					@Override
					public boolean hasNext() {
						return entries.hasNext();
					}

					@Override
					public Map.Entry<byte[], byte @Nullable []> next() {
						Map.Entry<Key, Change> entry = entries.next();
						return new SimpleImmutableEntry<>(entry.getKey().bytes, entry.getValue().value);
					}

				}, descending));
	}

	private record Change(byte @Nullable [] value, long sequence) {
	}

	private record Key(byte[] bytes) implements Comparable<Key> {

		@Override
		public int compareTo(Key other) {
			return Arrays.compareUnsigned(this.bytes, other.bytes);
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Key key && Arrays.equals(this.bytes, key.bytes);
		}

		@Override
		public int hashCode() {
			return Arrays.hashCode(this.bytes);
		}

	}

}
