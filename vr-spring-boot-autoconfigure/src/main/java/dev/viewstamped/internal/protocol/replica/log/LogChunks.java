package dev.viewstamped.internal.protocol.replica.log;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.model.Entry;

/**
 * In-memory store of the log's entries as a list of fixed-size chunks, which makes
 * appending and truncating cheap. Op-numbers may be of any size.
 */
final class LogChunks {

	private static final int SIZE = LogChunk.SIZE;

	/** How many chunks at the end are of entries that someone may soon ask for. */
	private static final int UNPACKED_CHUNKS = 16;

	private final List<LogChunk> chunks = new ArrayList<>();

	private final ArrayPool arrays = new ArrayPool();

	/** Op-number that has the first slot of the first chunk. */
	private long originOpNumber = 1;

	private long bytes;

	/**
	 * Memory that the entries take.
	 */
	long bytes() {
		return this.bytes;
	}

	/**
	 * Memory that an entry takes.
	 */
	long bytesOf(long opNumber) {
		return chunk(opNumber).bytesOf(slot(opNumber));
	}

	/**
	 * Memory that neighbouring entries take, which are here.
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

	/**
	 * Put an entry after the last one.
	 */
	void add(Entry entry) {
		long opNumber = entry.opNumber();
		if (index(opNumber) == this.chunks.size()) {
			this.chunks.add(new LogChunk());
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

	/**
	 * Remove the first entries.
	 */
	void removeFirst(long fromOpNumber, long throughOpNumber) {
		for (long op = fromOpNumber; op <= throughOpNumber; op++) {
			this.bytes -= bytesOf(op);
			chunk(op).removeFirst(slot(op));
		}
		int emptied = index(throughOpNumber + 1);
		List<LogChunk> gone = this.chunks.subList(0, emptied);
		gone.forEach((chunk) -> chunk.release(this.arrays));
		gone.clear();
		this.arrays.shrinkTo(this.chunks.size());
		this.originOpNumber += (long) emptied * SIZE;
	}

	/**
	 * Remove all entries.
	 * @param nextOpNumber the next one to come
	 */
	void clear(long nextOpNumber) {
		this.chunks.clear();
		this.arrays.shrinkTo(0);
		this.originOpNumber = nextOpNumber;
		this.bytes = 0;
	}

	private LogChunk chunk(long opNumber) {
		return this.chunks.get(index(opNumber));
	}

	private int index(long opNumber) {
		return (int) ((opNumber - this.originOpNumber) / SIZE);
	}

	private int slot(long opNumber) {
		return (int) ((opNumber - this.originOpNumber) % SIZE);
	}

}
