package dev.viewstamped.internal.protocol.replica.log;

import java.util.ArrayList;
import java.util.Arrays;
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

	/**
	 * The number of trailing chunks that are not serialized into a byte array, because
	 * their entries may be read soon.
	 */
	private static final int UNPACKED_CHUNKS = 16;

	private final List<Chunk> chunks = new ArrayList<>();

	private final ArrayPool arrays = new ArrayPool();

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
			if (this.chunks.size() > UNPACKED_CHUNKS) {
				this.chunks.get(this.chunks.size() - 1 - UNPACKED_CHUNKS).pack(this.arrays);
			}
		}
		long before = chunk(opNumber).bytes();
		chunk(opNumber).add(slot(opNumber), entry);
		this.bytes += chunk(opNumber).bytes() - before;
	}

	void removeLast(long opNumber) {
		this.bytes -= bytesOf(opNumber);
		chunk(opNumber).removeLast(slot(opNumber));
		if (slot(opNumber) == 0) {
			this.chunks.remove(this.chunks.size() - 1);
		}
	}

	void removeFirst(long fromOpNumber, long throughOpNumber) {
		for (long op = fromOpNumber; op <= throughOpNumber; op++) {
			this.bytes -= bytesOf(op);
			chunk(op).removeFirst(slot(op));
		}
		int emptied = index(throughOpNumber + 1);
		List<Chunk> removed = this.chunks.subList(0, emptied);
		removed.forEach((chunk) -> chunk.release(this.arrays));
		removed.clear();
		this.arrays.shrinkTo(this.chunks.size());
		this.originOpNumber += (long) emptied * SIZE;
	}

	/**
	 * Remove all entries.
	 * @param nextOpNumber the op-number of the next entry to be appended
	 */
	void clear(long nextOpNumber) {
		this.chunks.clear();
		this.arrays.shrinkTo(0);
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

	/**
	 * A fixed-size block of consecutive entries of the in-memory log, which can be packed
	 * into one byte array to reduce garbage collection.
	 */
	private static final class Chunk {

		/**
		 * The size of an entry, its slot and its payload's array header on a 64-bit JVM.
		 */
		private static final long BYTES_PER_ENTRY = 80 + 4 + 16;

		/**
		 * The entries, or an empty array while they are serialized in {@link #packed}.
		 */
		private @Nullable Entry[] entries = new @Nullable Entry[SIZE];

		private @Nullable PackedEntries packed;

		private long payloadBytes;

		private long bytes;

		/**
		 * Return the memory that the entries use as objects, even if they are serialized.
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
		 * Remove the chunk's first entry. If the chunk is packed into one byte array, the
		 * memory is freed only when the whole chunk is discarded.
		 */
		void removeFirst(int slot) {
			this.bytes -= bytesOf(slot);
			if (this.packed == null) {
				remove(slot);
			}
		}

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
		 * Serialize a full chunk into one byte array, unless the array would be too
		 * large.
		 */
		void pack(ArrayPool arrays) {
			boolean complete = this.packed == null && !Arrays.asList(this.entries).contains(null);
			if (complete && PackedEntries.shouldPack(SIZE, this.payloadBytes)) {
				this.packed = new PackedEntries(this.entries, this.payloadBytes, arrays);
				this.entries = new @Nullable Entry[0];
			}
		}

		void release(ArrayPool arrays) {
			if (this.packed != null) {
				arrays.release(this.packed.array());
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

}
