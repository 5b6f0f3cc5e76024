package dev.viewstamped.internal.protocol.replica.log;

import java.util.Arrays;
import java.util.Objects;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.HeapSize;
import org.jspecify.annotations.Nullable;

/**
 * A fixed-size block of consecutive entries of the in-memory log, which can be packed
 * into one byte array to reduce garbage collection.
 */
final class LogChunk {

	static final int SIZE = 256;

	/**
	 * An entry, its slot and the header of its payload's array, as a 64-bit JVM lays them
	 * out.
	 */
	private static final long BYTES_PER_ENTRY = 80 + 4 + 16;

	/** Empty while the entries are packed. */
	private @Nullable Entry[] entries = new @Nullable Entry[SIZE];

	private @Nullable PackedEntries packed;

	private long payloadBytes;

	private long bytes;

	/**
	 * Memory that the entries take. What is packed takes less.
	 */
	long bytes() {
		return this.bytes;
	}

	long bytesOf(int slot) {
		return bytesWith((this.packed != null) ? this.packed.payloadLength(slot) : entry(slot).payload().length);
	}

	private static long bytesWith(int payloadLength) {
		return BYTES_PER_ENTRY + ((HeapSize.ofArray(payloadLength) + 7L) & ~7L);
	}

	Entry get(int slot) {
		return (this.packed != null) ? this.packed.get(slot) : entry(slot);
	}

	private Entry entry(int slot) {
		return Objects.requireNonNull(this.entries[slot]);
	}

	void add(int slot, Entry entry) {
		this.entries[slot] = entry;
		this.payloadBytes += entry.payload().length;
		this.bytes += bytesWith(entry.payload().length);
	}

	/**
	 * Remove the first entry. If it is packed, its bytes stay for as long as the chunk
	 * does.
	 */
	void removeFirst(int slot) {
		this.bytes -= bytesOf(slot);
		if (this.packed == null) {
			remove(slot);
		}
	}

	/**
	 * Remove the last entry.
	 * @param slot its slot
	 */
	void removeLast(int slot) {
		unpack();
		this.bytes -= bytesOf(slot);
		remove(slot);
	}

	private void remove(int slot) {
		this.payloadBytes -= entry(slot).payload().length;
		this.entries[slot] = null;
	}

	/**
	 * Hardly anybody will ask for the entries any more, and no more will come.
	 * @param arrays where to take memory from
	 */
	void pack(ArrayPool arrays) {
		boolean complete = this.packed == null && !Arrays.asList(this.entries).contains(null);
		if (complete && PackedEntries.isWorthIt(SIZE, this.payloadBytes)) {
			this.packed = new PackedEntries(this.entries, this.payloadBytes, arrays);
			this.entries = new @Nullable Entry[0];
		}
	}

	/**
	 * All entries are gone, and so will this chunk be.
	 * @param arrays takes its memory
	 */
	void release(ArrayPool arrays) {
		if (this.packed != null) {
			arrays.give(this.packed.array());
		}
	}

	private void unpack() {
		PackedEntries present = this.packed;
		if (present != null) {
			this.packed = null;
			this.entries = new @Nullable Entry[SIZE];
			for (int slot = 0; slot < SIZE; slot++) {
				this.entries[slot] = present.get(slot);
			}
		}
	}

}
