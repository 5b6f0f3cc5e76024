package dev.viewstamped.internal.storage;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Layout and checksum of journal records, shared by the writer and the reader. A record
 * starts with its checksum, the length of its body, the start position of its batch, and
 * its type. The checksum covers the record and its location, so a record is valid only
 * where it was written. A valid record proves that everything before the start of its
 * batch has been synced.
 */
final class RecordFrame {

	static final int TYPE = 4 + 4 + 4;

	/**
	 * The size of the header that precedes the body.
	 */
	static final int BYTES = TYPE + 1;

	/**
	 * Records start at multiples of this value.
	 */
	static final int ALIGNMENT = 8;

	static final int MAX_BODY_BYTES = 128 << 20;

	private final CRC32C crc = new CRC32C();

	private final ByteBuffer location = ByteBuffer.allocate(3 * Long.BYTES);

	/**
	 * Return the total length of a journal record in bytes, including padding.
	 */
	static int lengthOf(int bodyBytes) {
		return Math.ceilDiv(BYTES + bodyBytes, ALIGNMENT) * ALIGNMENT;
	}

	/**
	 * Compute the checksum of a record.
	 * @param generation the generation of the journal
	 * @param segment the segment number
	 * @param position the position of the record in the segment
	 * @param bytes the array that contains the record
	 * @param offset the offset of the record in the array
	 * @param bodyBytes the length of the body
	 */
	int checksum(long generation, long segment, long position, byte[] bytes, int offset, int bodyBytes) {
		this.location.clear();
		this.location.putLong(generation).putLong(segment).putLong(position);
		this.crc.reset();
		this.crc.update(this.location.array(), 0, this.location.capacity());
		this.crc.update(bytes, offset + Integer.BYTES, BYTES - Integer.BYTES + bodyBytes);
		return (int) this.crc.getValue();
	}

}
