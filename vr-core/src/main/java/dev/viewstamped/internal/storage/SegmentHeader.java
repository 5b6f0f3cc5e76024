package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

import dev.viewstamped.internal.spi.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * Header of a segment file.
 *
 * @param generation the generation of the journal, which increases whenever the state is
 * replaced
 * @param segment the segment number
 * @param previousEnd the position at which the records of the previous segment end, or 0
 * for the first segment
 */
record SegmentHeader(long generation, long segment, long previousEnd) {

	/**
	 * The size of the header, which is also the position of the first record.
	 */
	static final int BYTES = 64;

	/** The ASCII bytes of "VRJOURNL", with which every segment file starts. */
	private static final long MAGIC = 0x5652_4A4F_5552_4E4CL;

	private static final int CHECKED_BYTES = 4 * Long.BYTES;

	static String fileName(long segment) {
		return "journal-" + segment;
	}

	/**
	 * Parse the segment number from a file name.
	 * @return the segment number, or -1 if the file is not a segment
	 */
	static long segment(String fileName) {
		return fileName.matches("journal-[1-9][0-9]{0,17}") ? Long.parseLong(fileName.substring("journal-".length()))
				: -1;
	}

	void write(ByteWriter out) {
		int start = out.position();
		out.writeLong(MAGIC);
		out.writeLong(this.generation);
		out.writeLong(this.segment);
		out.writeLong(this.previousEnd);
		CRC32C crc = new CRC32C();
		crc.update(out.buffer(), start, CHECKED_BYTES);
		out.writeInt((int) crc.getValue());
		out.pad(BYTES);
	}

	static @Nullable SegmentHeader read(StorageDirectory directory, long segment) throws IOException {
		ByteBuffer bytes = ByteBuffer.allocate(BYTES);
		directory.read(fileName(segment), 0, bytes);
		CRC32C crc = new CRC32C();
		crc.update(bytes.array(), 0, CHECKED_BYTES);
		bytes.clear();
		boolean magic = bytes.getLong() == MAGIC;
		SegmentHeader header = new SegmentHeader(bytes.getLong(), bytes.getLong(), bytes.getLong());
		boolean valid = magic && bytes.getInt() == (int) crc.getValue() && header.segment() == segment;
		return valid ? header : null;
	}

}
