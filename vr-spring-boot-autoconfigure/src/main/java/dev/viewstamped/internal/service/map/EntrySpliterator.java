package dev.viewstamped.internal.service.map;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.state.Cursor;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over a replicated map in key order, merging the stored entries with the
 * current command's changes. Entries are decoded lazily.
 */
final class EntrySpliterator<K, V> extends Spliterators.AbstractSpliterator<Map.Entry<K, V>> {

	private final StateView view;

	private final TypedMap<K, V> map;

	private final Cursor cursor;

	private final Iterator<Map.Entry<byte[], @Nullable V>> managed;

	/** Whether the cursor is positioned at an entry that has not been returned yet. */
	private boolean hasStored;

	private Map.@Nullable Entry<byte[], @Nullable V> nextManaged;

	EntrySpliterator(StateView view, TypedMap<K, V> map, Cursor cursor) {
		this(view, map, cursor, new TreeMap<>());
	}

	/**
	 * Create a new spliterator.
	 * @param managed the command's own values, which override the stored ones, with
	 * {@code null} for removed entries. The map must not be modified afterwards
	 */
	EntrySpliterator(StateView view, TypedMap<K, V> map, Cursor cursor, TreeMap<byte[], @Nullable V> managed) {
		super(Long.MAX_VALUE, ORDERED | DISTINCT | NONNULL);
		this.view = view;
		this.map = map;
		this.cursor = cursor;
		this.managed = managed.entrySet().iterator();
		this.hasStored = cursor.next();
		this.nextManaged = this.managed.hasNext() ? this.managed.next() : null;
	}

	@Override
	public boolean tryAdvance(Consumer<? super Map.Entry<K, V>> action) {
		this.map.handlers().requireSame(this.view, this.map.name());
		while (this.hasStored || this.nextManaged != null) {
			Map.Entry<K, V> entry = next();
			if (entry != null) {
				action.accept(entry);
				return true;
			}
		}
		return false;
	}

	/**
	 * Advance by one entry.
	 * @return the entry, or {@code null} if the command has removed it
	 */
	private Map.@Nullable Entry<K, V> next() {
		Map.@Nullable Entry<byte[], @Nullable V> current = this.nextManaged;
		int order = (current == null) ? -1
				: this.hasStored ? Arrays.compareUnsigned(this.cursor.key(), current.getKey()) : 1;
		if (current == null || order < 0) {
			byte[] key = this.cursor.key();
			V value = this.view.valueOf(this.map, key, this.cursor.value());
			this.hasStored = this.cursor.next();
			return Map.entry(this.map.keys().decode(key), value);
		}
		this.hasStored = (order == 0) ? this.cursor.next() : this.hasStored;
		this.nextManaged = this.managed.hasNext() ? this.managed.next() : null;
		V value = current.getValue();
		return (value != null) ? Map.entry(this.map.keys().decode(current.getKey()), value) : null;
	}

}
