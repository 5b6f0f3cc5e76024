package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

/**
 * The text file that keeps a directory out of its group, and says why. It outlasts the
 * process, because the evidence, such as the running original of a copy, may be gone at
 * the next start.
 */
public record FenceFile(StorageDirectory directory) {

	public static final String NAME = "fenced";

	private static final int MAX_BYTES = 4096;

	/** Return the reason, or {@code null} if the directory is not fenced. */
	public @Nullable String read() {
		try {
			long size = this.directory.size(NAME);
			if (size < 0) {
				return null;
			}
			byte[] text = new byte[(int) Math.min(size, MAX_BYTES)];
			this.directory.read(NAME, 0, ByteBuffer.wrap(text));
			return new String(text, StandardCharsets.UTF_8).strip();
		}
		catch (IOException ex) {
			throw StorageException.unreadable(this.directory, ex);
		}
	}

	public void write(String reason) {
		try {
			this.directory.write(NAME, 0, StandardCharsets.UTF_8.encode(reason + "\n"));
			this.directory.sync(NAME);
			this.directory.syncDirectory();
		}
		catch (IOException ex) {
			throw StorageException.unwritable(this.directory, ex);
		}
	}

}
