package dev.viewstamped.internal.service.map;

import java.util.Arrays;
import java.util.TreeMap;

import dev.viewstamped.internal.protocol.state.PageTree;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.service.key.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * A command's changes to a map of bytes that the library maintains, such as an index,
 * layered over the stored entries.
 */
public final class PendingTree {

	private final String name;

	private final PageTree stored;

	/** The new values, with {@code null} for removed entries. */
	private final TreeMap<byte[], byte @Nullable []> changes = new TreeMap<>(Arrays::compareUnsigned);

	PendingTree(String name, PageTree stored) {
		this.name = name;
		this.stored = stored;
	}

	PendingTree copy() {
		PendingTree copy = new PendingTree(this.name, this.stored);
		copy.changes.putAll(this.changes);
		return copy;
	}

	byte @Nullable [] get(byte[] key) {
		return this.changes.containsKey(key) ? this.changes.get(key) : this.stored.get(key);
	}

	void put(byte[] key, byte[] value) {
		this.changes.put(key, value);
	}

	public void remove(byte[] key) {
		this.changes.put(key, null);
	}

	MergedCursor<byte[]> cursor(KeyRange range) {
		return new MergedCursor<>(range, this.stored, this.changes);
	}

	void addTo(WriteSetWriter record) {
		this.changes.forEach((key, after) -> record.change(this.name, key, this.stored.get(key), after));
	}

}
