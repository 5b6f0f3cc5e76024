package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Marker file that records the position up to which the journal has been synced. It is
 * written after each sync but is not itself synced. It is therefore exact after a process
 * crash, and may lag but is never ahead after a machine crash. It distinguishes a torn
 * write, which was never acknowledged, from a record that was corrupted later.
 *
 * @param generation the generation number of the journal
 * @param segment the segment number
 * @param position the position in the segment before which all data is durable
 */
record SyncedMark(long generation, long segment, long position) {

	static final SyncedMark NONE = new SyncedMark(0, 0, 0);

	static final String FILE = "synced";

	private static final int SLOT_BYTES = 512;

	private static final int CHECKED_BYTES = 3 * Long.BYTES;

	/**
	 * Write the mark, alternating between two slots so that the previous mark survives.
	 * @param directory the storage directory
	 * @param sequence the sequence number of this mark
	 * @throws IOException if an I/O error occurs
	 */
	void write(StorageDirectory directory, long sequence) throws IOException {
		ByteBuffer bytes = ByteBuffer.allocate(CHECKED_BYTES + Integer.BYTES);
		bytes.putLong(this.generation).putLong(this.segment).putLong(this.position);
		bytes.putInt(checksum(bytes));
		directory.write(FILE, (sequence & 1) * SLOT_BYTES, bytes.flip());
	}

	static SyncedMark read(StorageDirectory directory) throws IOException {
		SyncedMark latest = NONE;
		if (directory.size(FILE) < 0) {
			return latest;
		}
		for (int slot = 0; slot < 2; slot++) {
			ByteBuffer bytes = ByteBuffer.allocate(CHECKED_BYTES + Integer.BYTES);
			directory.read(FILE, (long) slot * SLOT_BYTES, bytes);
			bytes.clear();
			SyncedMark mark = new SyncedMark(bytes.getLong(), bytes.getLong(), bytes.getLong());
			if (bytes.getInt() == checksum(bytes) && mark.isAfter(latest)) {
				latest = mark;
			}
		}
		return latest;
	}

	boolean isAfter(SyncedMark other) {
		if (this.generation != other.generation) {
			return this.generation > other.generation;
		}
		return (this.segment != other.segment) ? this.segment > other.segment : this.position > other.position;
	}

	@SuppressWarnings("ByteBufferBackingArray") // The buffer is allocated on the heap
	private static int checksum(ByteBuffer bytes) {
		CRC32C crc = new CRC32C();
		crc.update(bytes.array(), 0, CHECKED_BYTES);
		return (int) crc.getValue();
	}

}
