package dev.viewstamped.internal.protocol.replica.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.HeapSize;
import org.jspecify.annotations.Nullable;

/**
 * In-memory store of the log's entries as a list of fixed-size chunks, which makes
 * appending and truncating cheap. Op-numbers may be arbitrarily large.
 */
final class LogChunks {

	private static final int SIZE = 256;

	private final List<Chunk> chunks = new ArrayList<>();

	/** The op-number of the first slot in the first chunk. */
	private long originOpNumber = 1;

	private long bytes;

	long bytes() {
		return this.bytes;
	}

	long bytesOf(long opNumber) {
		return chunk(opNumber).bytesOf(slot(opNumber));
	}

	/**
	 * Return the memory that a range of retained entries uses.
	 */
	long bytes(long fromOpNumber, long throughOpNumber) {
		long result = 0;
		long op = fromOpNumber;
		while (op <= throughOpNumber) {
			if (slot(op) == 0 && op + SIZE - 1 <= throughOpNumber) {
				result += chunk(op).bytes();
				op += SIZE;
			}
			else {
				result += bytesOf(op);
				op++;
			}
		}
		return result;
	}

	Entry get(long opNumber) {
		return chunk(opNumber).get(slot(opNumber));
	}

	void add(Entry entry) {
		long opNumber = entry.opNumber();
		if (index(opNumber) == this.chunks.size()) {
			this.chunks.add(new Chunk());

		}
		long before = chunk(opNumber).bytes();
		chunk(opNumber).add(slot(opNumber), entry);
		this.bytes += chunk(opNumber).bytes() - before;
	}

	void removeLast(long opNumber) {
		this.bytes -= bytesOf(opNumber);
		chunk(opNumber).remove(slot(opNumber));
		if (slot(opNumber) == 0) {
			this.chunks.removeLast();
		}
	}

	void removeFirst(long fromOpNumber, long throughOpNumber) {
		this.bytes -= bytes(fromOpNumber, throughOpNumber);
		int emptied = index(throughOpNumber + 1);
		long firstOfPartialChunk = this.originOpNumber + (long) emptied * SIZE;
		for (long op = Math.max(fromOpNumber, firstOfPartialChunk); op <= throughOpNumber; op++) {
			chunk(op).remove(slot(op));
		}
		this.chunks.subList(0, emptied).clear();
		this.originOpNumber = firstOfPartialChunk;
	}

	/**
	 * Remove all entries.
	 * @param nextOpNumber the op-number of the next entry to be appended
	 */
	void clear(long nextOpNumber) {
		this.chunks.clear();

		this.originOpNumber = nextOpNumber;
		this.bytes = 0;
	}

	private Chunk chunk(long opNumber) {
		return this.chunks.get(index(opNumber));
	}

	private int index(long opNumber) {
		return (int) ((opNumber - this.originOpNumber) / SIZE);
	}

	private int slot(long opNumber) {
		return (int) ((opNumber - this.originOpNumber) % SIZE);
	}

	/** A fixed-size block of consecutive entries. */
	private static final class Chunk {

		/**
		 * The size of an entry, its slot and its payload's array header on a 64-bit JVM.
		 */
		private static final long BYTES_PER_ENTRY = 80 + 4 + 16;

		private final @Nullable Entry[] entries = new @Nullable Entry[SIZE];

		private long bytes;

		long bytes() {
			return this.bytes;
		}

		long bytesOf(int slot) {
			return BYTES_PER_ENTRY + ((HeapSize.ofArray(get(slot).payload().length) + 7L) & ~7L);
		}

		Entry get(int slot) {
			return Objects.requireNonNull(this.entries[slot]);
		}

		void add(int slot, Entry entry) {
			this.entries[slot] = entry;
			this.bytes += bytesOf(slot);
		}

		void remove(int slot) {
			this.bytes -= bytesOf(slot);
			this.entries[slot] = null;
		}

	}

}
