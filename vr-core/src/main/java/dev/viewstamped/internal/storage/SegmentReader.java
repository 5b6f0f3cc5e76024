package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;

import dev.viewstamped.internal.spi.codec.ByteReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a segment file.
 */
final class SegmentReader {

	private static final int WINDOW_BYTES = 1 << 18;

	private final StorageDirectory directory;

	private final String fileName;

	private final long generation;

	private final long segment;

	private final long size;

	private final RecordFrame frame = new RecordFrame();

	private byte[] window = {};

	private long windowStart;

	private int windowBytes;

	SegmentReader(StorageDirectory directory, long generation, long segment) throws IOException {
		this.directory = directory;
		this.fileName = SegmentHeader.fileName(segment);
		this.generation = generation;
		this.segment = segment;
		this.size = directory.size(this.fileName);
	}

	/**
	 * A valid record in the segment.
	 *
	 * @param type the record type
	 * @param batchStart the position at which its batch starts
	 * @param end the position at which the next record starts
	 * @param body the body, which is valid only until the next read
	 */
	record Found(RecordType type, long batchStart, long end, ByteReader body) {

	}

	/**
	 * Read the record at a position.
	 * @return the record, or {@code null} if there is no valid record at that position
	 * @throws IOException if the file cannot be read
	 */
	@Nullable Found read(long position) throws IOException {
		return read(position, 0);
	}

	/**
	 * Return whether a later valid record proves that the data at a position was synced.
	 * @throws IOException if the file cannot be read
	 */
	boolean isKnownToBeSynced(long position) throws IOException {
		return find(position, position + 1) >= 0;
	}

	/**
	 * Return the position of the next valid record, or -1 if there is none.
	 * @throws IOException if the file cannot be read
	 */
	long nextRecord(long position) throws IOException {
		return find(position, 0);
	}

	private long find(long position, long minBatchStart) throws IOException {
		for (long at = position; at < this.size; at += RecordFrame.ALIGNMENT) {
			if (read(at, minBatchStart) != null) {
				return at;
			}
		}
		return -1;
	}

	private @Nullable Found read(long position, long minBatchStart) throws IOException {
		int offset = load(position, RecordFrame.BYTES);
		if (offset < 0) {
			return null;
		}
		// Check the type byte first, as a cheap way to skip a segment's zero-filled tail
		RecordType type = RecordType.of(this.window[offset + RecordFrame.TYPE]);
		if (type == null) {
			return null;
		}
		ByteBuffer header = ByteBuffer.wrap(this.window, offset, RecordFrame.BYTES);
		int checksum = header.getInt();
		int bodyBytes = header.getInt();
		long batchStart = (long) header.getInt() * RecordFrame.ALIGNMENT;
		if (bodyBytes < 0 || bodyBytes > RecordFrame.MAX_BODY_BYTES || batchStart < minBatchStart
				|| batchStart > position) {
			return null;
		}
		offset = load(position, RecordFrame.BYTES + bodyBytes);
		if (offset < 0 || checksum != this.frame.checksum(this.generation, this.segment, position, this.window, offset,
				bodyBytes)) {
			return null;
		}
		return new Found(type, batchStart, position + RecordFrame.lengthOf(bodyBytes),
				new ByteReader(this.window, offset + RecordFrame.BYTES, bodyBytes));
	}

	private int load(long position, int length) throws IOException {
		if (position + length > this.size) {
			return -1;
		}
		if (position < this.windowStart || position + length > this.windowStart + this.windowBytes) {
			int bytes = (int) Math.min(Math.max(length, WINDOW_BYTES), this.size - position);
			if (this.window.length < bytes) {
				this.window = new byte[bytes];
			}
			ByteBuffer into = ByteBuffer.wrap(this.window, 0, bytes);
			this.directory.read(this.fileName, position, into);
			this.windowStart = position;
			this.windowBytes = into.position();
			if (into.position() < length) {
				return -1;
			}
		}
		return (int) (position - this.windowStart);
	}

}
