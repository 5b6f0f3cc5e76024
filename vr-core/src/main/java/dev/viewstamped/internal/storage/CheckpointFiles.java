package dev.viewstamped.internal.storage;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads checkpoint files. A file is written under a temporary name, synced,
 * and only then renamed.
 * <p>
 * Each file holds a full checkpoint. It is written once the journal since the previous
 * checkpoint exceeds half the size of the state, so checkpoint writes amount to at most
 * about twice the journal writes. The superblock holds the digest of the checkpoint,
 * which covers the digests of all its pages. The file starts with a copy of that digest,
 * for the case that the superblock is lost. The superblock also holds a checksum of the
 * file, with which a running replica can verify it without loading a second state.
 */
final class CheckpointFiles {

	private static final String TEMP_SUFFIX = ".tmp";

	private static final int DIGEST_BYTES = 4 * Long.BYTES;

	private final StorageDirectory directory;

	static boolean isTemporary(String fileName) {
		return fileName.endsWith(TEMP_SUFFIX);
	}

	CheckpointFiles(StorageDirectory directory) {
		this.directory = directory;
	}

	/**
	 * Write a checkpoint to a temporary file.
	 * @param checkpoint the checkpoint
	 * @param generation the generation of the journal that it belongs to
	 * @param nowMillis the current wall-clock time
	 * @param housekeeping decides how often the file is synced
	 * @param progress the progress callback
	 * @return the metadata of the file, which has yet to be published
	 * @throws IOException if an I/O error occurs
	 */
	CheckpointFile write(Checkpoint checkpoint, long generation, long nowMillis, Housekeeping housekeeping,
			SequentialOutput.Progress progress) throws IOException {
		String fileName = CheckpointFile.fileName(checkpoint.opNumber(), generation);
		this.directory.delete(fileName + TEMP_SUFFIX);
		SequentialOutput out = new SequentialOutput(this.directory, fileName + TEMP_SUFFIX, housekeeping, progress);
		Digest digest = checkpoint.digest();
		out.write(ByteBuffer.allocate(DIGEST_BYTES)
			.putLong(digest.first())
			.putLong(digest.second())
			.putLong(digest.third())
			.putLong(digest.fourth())
			.array());
		checkpoint.write(out);
		out.flush();
		return new CheckpointFile(new CheckpointId(checkpoint.viewstamp(), checkpoint.digest()), generation,
				out.position(), out.checksum(), nowMillis);
	}

	/**
	 * Sync a temporary checkpoint file and rename it to its final name.
	 * @throws IOException if an I/O error occurs
	 */
	void publish(CheckpointFile file) throws IOException {
		this.directory.sync(file.fileName() + TEMP_SUFFIX);
		this.directory.rename(file.fileName() + TEMP_SUFFIX, file.fileName());
		this.directory.syncDirectory();
	}

	/**
	 * Read a file back, and return whether it is as it was written.
	 * @param published whether the file has its final name
	 * @throws IOException if an I/O error occurs
	 */
	boolean isIntact(CheckpointFile file, boolean published) throws IOException {
		String fileName = file.fileName() + (published ? "" : TEMP_SUFFIX);
		CheckedInputStream in = new CheckedInputStream(SequentialInput.open(this.directory, fileName), new CRC32C());
		return in.transferTo(OutputStream.nullOutputStream()) == file.bytes()
				&& in.getChecksum().getValue() == file.checksum();
	}

	/**
	 * Delete the files that a writer has left unfinished.
	 * @param names the files of the directory
	 * @throws IOException if an I/O error occurs
	 */
	void deleteTemporary(List<String> names) throws IOException {
		for (String name : names) {
			if (CheckpointFile.isName(name) && isTemporary(name)) {
				this.directory.delete(name);
			}
		}
	}

	/**
	 * Read a checkpoint.
	 * @param expected the digest in the superblock, or {@code null} to rely on the one in
	 * the file
	 * @throws MalformedDataException if the file is missing or corrupt
	 * @throws IOException if an I/O error occurs
	 * @throws StorageException if the file is intact, but was written by an incompatible
	 * version
	 */
	Checkpoint read(String fileName, @Nullable Digest expected) throws IOException {
		try {
			if (this.directory.size(fileName) < DIGEST_BYTES) {
				throw new MalformedDataException("The file is missing or truncated");
			}
			DataInputStream in = new DataInputStream(SequentialInput.open(this.directory, fileName));
			Digest own = new Digest(in.readLong(), in.readLong(), in.readLong(), in.readLong());
			return Checkpoint.read((expected != null) ? expected : own, in);
		}
		catch (MalformedDataException ex) {
			throw new MalformedDataException("'%s' cannot be read: %s".formatted(fileName, ex.getMessage()));
		}
		catch (IllegalStateException ex) {
			throw new StorageException(
					"The checkpoint '%s' in %s is intact but cannot be read: %s".formatted(fileName,
							this.directory.location(), ex.getMessage()),
					"Run the version of the library that wrote the checkpoint", ex);
		}
	}

}
