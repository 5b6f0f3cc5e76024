package dev.viewstamped.internal.map;

import java.util.Arrays;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.MergedCursor;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import org.jspecify.annotations.Nullable;

/**
 * A command's changes to a map of bytes that the library maintains, such as an index,
 * layered over the stored entries.
 */
public final class PendingTree {

	private final String name;

	private final Tree stored;

	/** The new values, with {@code null} for removed entries. */
	private final TreeMap<byte[], byte @Nullable []> changes = new TreeMap<>(Arrays::compareUnsigned);

	/** The stored value of each changed key, with {@code null} for new entries. */
	private final TreeMap<byte[], byte @Nullable []> replaced = new TreeMap<>(Arrays::compareUnsigned);

	/** The changed keys whose stored value has expired. */
	private final Set<byte[]> expired = new TreeSet<>(Arrays::compareUnsigned);

	private final HeldEntries held;

	PendingTree(String name, Tree stored, HeldEntries held) {
		this.held = held;
		this.name = name;
		this.stored = stored;
	}

	PendingTree copy() {
		PendingTree copy = new PendingTree(this.name, this.stored, this.held);
		copy.changes.putAll(this.changes);
		copy.replaced.putAll(this.replaced);
		copy.expired.addAll(this.expired);
		return copy;
	}

	public byte @Nullable [] get(byte[] key) {
		return this.changes.containsKey(key) ? this.changes.get(key) : this.stored.get(key);
	}

	/**
	 * Set or remove a value. The caller provides the current value, because it usually
	 * knows it, and a lookup in a large tree misses the processor's caches.
	 * @param before what {@link #get} returns for the key
	 * @param after the new value, or {@code null} to remove the entry
	 */
	public void change(byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
		if (!this.replaced.containsKey(key)) {
			this.held.add((long) key.length + lengthOf(before) + lengthOf(after));
			this.replaced.put(key, before);
		}
		this.changes.put(key, after);
	}

	private static int lengthOf(byte @Nullable [] value) {
		return (value != null) ? value.length : 0;
	}

	public void set(byte[] key, byte @Nullable [] after) {
		change(key, get(key), after);
	}

	void markExpired(byte[] key) {
		this.expired.add(key);
	}

	MergedCursor<byte[]> cursor(KeyRange range) {
		return range.cursor(this.stored, this.changes);
	}

	void addTo(WriteSetWriter record) {
		this.changes.forEach((key, after) -> {
			byte[] before = this.replaced.get(key);
			if (before != null && after != null && this.expired.contains(key)) {
				record.renew(this.name, key, before, after);
			}
			else {
				record.change(this.name, key, before, after);
			}
		});
	}

}
