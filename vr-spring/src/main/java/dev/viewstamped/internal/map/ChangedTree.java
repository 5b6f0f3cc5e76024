package dev.viewstamped.internal.map;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.OverlayCursor;
import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * A view of a tree with changes layered over it. The tree may already contain those
 * changes, so the reported size is an upper bound.
 *
 * @param stored the tree
 * @param changes the new values, with {@code null} for removed entries
 */
public record ChangedTree(Tree stored, NavigableMap<byte[], byte @Nullable []> changes) implements Tree {

	@Override
	public byte @Nullable [] get(byte[] key) {
		return this.changes.containsKey(key) ? this.changes.get(key) : this.stored.get(key);
	}

	@Override
	public byte @Nullable [] peek(byte[] key) {
		return this.changes.containsKey(key) ? this.changes.get(key) : this.stored.peek(key);
	}

	@Override
	public boolean contains(byte[] key) {
		return get(key) != null;
	}

	@Override
	public long size() {
		return this.stored.size() + this.changes.size();
	}

	@Override
	public long sizeBytes() {
		long bytes = this.stored.sizeBytes();
		for (Map.Entry<byte[], byte @Nullable []> change : this.changes.entrySet()) {
			byte[] value = change.getValue();
			bytes += (value != null) ? StateSize.ENTRY_OVERHEAD_BYTES + change.getKey().length + value.length : 0;
		}
		return bytes;
	}

	@Override
	public Cursor cursor(byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive, boolean descending) {
		KeyRange range = new KeyRange(Objects.requireNonNullElse(fromInclusive, KeyRange.MIN_KEY), toExclusive,
				descending);
		return new OverlayCursor(range.cursor(this.stored, this.changes));
	}

}
