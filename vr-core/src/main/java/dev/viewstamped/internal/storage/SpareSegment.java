package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;

/**
 * A preallocated file for the next journal segment. Overwriting existing bytes is faster
 * than growing a file. The file's contents do not matter, because a record is valid only
 * at the location for which it was written.
 */
final class SpareSegment {

	static final String FILE = "journal.spare";

	private static final int CHUNK_BYTES = 1 << 18;

	private final StorageDirectory directory;

	private final long bytes;

	private final AtomicBoolean ready = new AtomicBoolean();

	SpareSegment(StorageDirectory directory, long bytes) {
		this.directory = directory;
		this.bytes = bytes;
	}

	/**
	 * Detect a spare file that an earlier process left behind.
	 * @throws IOException if an I/O error occurs
	 */
	void open() throws IOException {
		this.ready.set(this.directory.size(FILE) >= this.bytes);
	}

	/**
	 * Allocate the spare file, unless it is already available or the volume is nearly
	 * full. Runs on the background lane.
	 * @throws IOException if an I/O error occurs
	 */
	void allocate(Housekeeping housekeeping) throws IOException {
		if (!this.ready.get() && hasRoom()) {
			this.directory.delete(FILE);
			fill(FILE, housekeeping.syncOf(FILE));
			this.ready.set(true);
		}
	}

	/**
	 * Delete an obsolete file, or reuse it as the spare if it is a suitable segment. Runs
	 * on the background lane.
	 * @throws IOException if an I/O error occurs
	 */
	void recycle(String fileName, Housekeeping housekeeping) throws IOException {
		if (SegmentHeader.segment(fileName) > 0 && !this.ready.get() && this.directory.size(fileName) >= this.bytes) {
			this.directory.rename(fileName, FILE);
			this.ready.set(true);
		}
		else {
			housekeeping.delete(fileName);
		}
	}

	/**
	 * Turn the spare file, if it is available, into the given segment.
	 * @param segment the segment number
	 * @param wait whether to allocate the segment synchronously if no spare is available
	 * @throws IOException if an I/O error occurs
	 */
	void useAs(long segment, boolean wait) throws IOException {
		String fileName = SegmentHeader.fileName(segment);
		this.directory.delete(fileName);
		if (this.ready.get()) {
			this.directory.rename(FILE, fileName);
			this.ready.set(false);
		}
		else if (wait && hasRoom()) {
			fill(fileName, null);
		}
	}

	/**
	 * Delete the spare file, if it is available. Runs on the journal's lane.
	 * @throws IOException if an I/O error occurs
	 */
	void discard() throws IOException {
		if (this.ready.get()) {
			this.directory.delete(FILE);
			this.ready.set(false);
		}
	}

	/**
	 * Stop relying on the spare file, which may have been removed.
	 */
	void forget() {
		this.ready.set(false);
	}

	boolean isReady() {
		return this.ready.get();
	}

	/**
	 * Return whether a segment can be allocated in advance without filling the volume.
	 * @throws IOException if an I/O error occurs
	 */
	boolean hasRoom() throws IOException {
		return this.directory.usableBytes() >= 2 * this.bytes;
	}

	private void fill(String fileName, @Nullable PeriodicSync steps) throws IOException {
		ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(this.bytes, CHUNK_BYTES));
		for (long position = 0; position < this.bytes; position += zeros.capacity()) {
			zeros.clear().limit((int) Math.min(zeros.capacity(), this.bytes - position));
			this.directory.write(fileName, position, zeros);
			if (steps != null) {
				steps.onWritten(zeros.limit());
			}
		}
		this.directory.sync(fileName);
	}

}
