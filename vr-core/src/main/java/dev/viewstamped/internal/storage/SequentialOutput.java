package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Writes a file in a {@link StorageDirectory} sequentially.
 */
final class SequentialOutput extends OutputStream {

	static final int BUFFER_BYTES = 1 << 16;

	private final StorageDirectory directory;

	private final String fileName;

	private final PeriodicSync sync;

	private final Progress progress;

	private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);

	private final CRC32C checksum = new CRC32C();

	private long position;

	/**
	 * Callback for the progress of a write.
	 */
	@FunctionalInterface
	interface Progress {

		/**
		 * Called after more data has been written. May block.
		 * @param bytes the current size of the file
		 * @throws IOException to abort the write
		 */
		void written(long bytes) throws IOException;

	}

	SequentialOutput(StorageDirectory directory, String fileName, Housekeeping housekeeping, Progress progress) {
		this.directory = directory;
		this.fileName = fileName;
		this.sync = housekeeping.syncOf(fileName);
		this.progress = progress;
	}

	@Override
	public void write(int value) throws IOException {
		write(new byte[] { (byte) value }, 0, 1);
	}

	@Override
	public void write(byte[] bytes, int offset, int length) throws IOException {
		int done = 0;
		while (done < length) {
			int count = Math.min(length - done, this.buffer.remaining());
			this.buffer.put(bytes, offset + done, count);
			done += count;
			if (!this.buffer.hasRemaining()) {
				flush();
			}
		}
	}

	@Override
	public void flush() throws IOException {
		this.buffer.flip();
		int count = this.buffer.remaining();
		this.checksum.update(this.buffer.array(), 0, count);
		this.directory.write(this.fileName, this.position, this.buffer);
		this.buffer.clear();
		this.position += count;
		this.sync.onWritten(count);
		this.progress.written(this.position);
	}

	/**
	 * Return the number of bytes written.
	 * @return the size of the file as of the last {@link #flush()}
	 */
	long position() {
		return this.position;
	}

	/**
	 * Return the CRC32C of the file as of the last {@link #flush()}.
	 */
	long checksum() {
		return this.checksum.getValue();
	}

}
