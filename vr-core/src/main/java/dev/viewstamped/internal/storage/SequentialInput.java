package dev.viewstamped.internal.storage;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Reads a file in a {@link StorageDirectory} sequentially.
 */
final class SequentialInput extends InputStream {

	private final StorageDirectory directory;

	private final String fileName;

	private long position;

	private SequentialInput(StorageDirectory directory, String fileName) {
		this.directory = directory;
		this.fileName = fileName;
	}

	static InputStream open(StorageDirectory directory, String fileName) {
		return new BufferedInputStream(new SequentialInput(directory, fileName), SequentialOutput.BUFFER_BYTES);
	}

	@Override
	public int read() throws IOException {
		byte[] next = new byte[1];
		return (read(next, 0, 1) > 0) ? next[0] & 0xFF : -1;
	}

	@Override
	public int read(byte[] bytes, int offset, int length) throws IOException {
		ByteBuffer into = ByteBuffer.wrap(bytes, offset, length);
		this.directory.read(this.fileName, this.position, into);
		int count = into.position() - offset;
		this.position += count;
		return (count > 0 || length == 0) ? count : -1;
	}

}
