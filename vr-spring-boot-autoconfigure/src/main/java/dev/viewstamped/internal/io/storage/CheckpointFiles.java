package dev.viewstamped.internal.io.storage;

import java.io.IOException;

import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.state.Checkpoint;

/**
 * Writes and reads checkpoint files. A file is written aside, synchronized, and only then
 * gets its name. Each holds a whole checkpoint: it is written when the journal since the
 * last one has outgrown half of the state, so that what is written of the state is at
 * most about twice what is written of commands. It needs no checksums: the superblock has
 * the digest of the checkpoint, and that has those of all its pages.
 */
final class CheckpointFiles {

	private static final String ASIDE = ".tmp";

	private final StorageDirectory directory;

	static boolean isAside(String fileName) {
		return fileName.endsWith(ASIDE);
	}

	CheckpointFiles(StorageDirectory directory) {
		this.directory = directory;
	}

	/**
	 * Write a checkpoint aside.
	 * @param checkpoint the checkpoint
	 * @param generation number of the journal that it goes with
	 * @param nowMillis the time of day
	 * @param progress told how far it is
	 * @return the file that will be
	 * @throws IOException if that fails
	 */
	CheckpointFile write(Checkpoint checkpoint, long generation, long nowMillis, SequentialOutput.Progress progress)
			throws IOException {
		String fileName = CheckpointFile.fileName(checkpoint.opNumber(), generation);
		this.directory.delete(fileName + ASIDE);
		SequentialOutput out = new SequentialOutput(this.directory, fileName + ASIDE, progress);
		checkpoint.write(out);
		out.flush();
		return new CheckpointFile(new CheckpointId(checkpoint.viewstamp(), checkpoint.digest()), generation,
				out.position(), nowMillis);
	}

	/**
	 * Make a file durable that was written aside, and give it its name.
	 * @param file the file
	 * @throws IOException if that fails
	 */
	void publish(CheckpointFile file) throws IOException {
		this.directory.sync(file.fileName() + ASIDE);
		this.directory.rename(file.fileName() + ASIDE, file.fileName());
		this.directory.syncDirectory();
	}

	/**
	 * Read a checkpoint.
	 * @param file the file
	 * @return the checkpoint
	 * @throws MalformedDataException if the file is missing or damaged
	 * @throws StorageException if it is not, and another version has written it
	 */
	Checkpoint read(CheckpointFile file) throws MalformedDataException {
		try {
			if (this.directory.size(file.fileName()) < 0) {
				throw new IOException("The file is missing");
			}
			return Checkpoint.read(file.id().digest(), SequentialInput.open(this.directory, file.fileName()));
		}
		catch (IOException ex) {
			throw new MalformedDataException("'%s' cannot be read: %s".formatted(file.fileName(), ex.getMessage()));
		}
		catch (IllegalStateException ex) {
			throw new StorageException(
					"The checkpoint '%s' in %s is intact but cannot be read: %s".formatted(file.fileName(),
							this.directory.location(), ex.getMessage()),
					"Run the version of the library that wrote the checkpoint", ex);
		}
	}

}
