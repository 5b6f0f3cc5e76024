package dev.viewstamped.internal.feature.backup;

import java.io.IOException;
import java.nio.file.Path;

import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.BackupSource;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.runtime.HeapBudget;

/**
 * The file from which a new group is restored. Its header shows whether this process can
 * use it, before the state is loaded into the heap.
 * <p>
 * The state quota is not checked. The backup of a full group can exceed it, and a group
 * that is over its quota still serves reads and accepts commands that free space.
 *
 * @param file the file
 * @param number the number of the group, which selects its part of the file
 * @param supported the newest versions that this process supports
 * @param heap the replica's share of the heap
 * @param resetsTime whether the new group's replicated time starts at the current time,
 * even if the backup's time is later
 */
public record RestoreFile(Path file, int number, Versions supported, HeapBudget heap,
		boolean resetsTime) implements BackupSource {

	/** A restored state may fill only half of the heap, leaving room for the log. */
	private static final int HEAP_PER_BACKUP = 2;

	private static final long MEGABYTE = 1 << 20;

	@Override
	public BackupHeader readHeader() throws IOException {
		try {
			return BackupFiles.readHeader(this.file, this.number);
		}
		catch (IOException ex) {
			throw withPath(ex);
		}
	}

	@Override
	public BackupFile read() throws IOException {
		try {
			check(BackupFiles.readHeader(this.file, this.number));
			return BackupFiles.read(this.file, this.number);
		}
		catch (IOException ex) {
			throw withPath(ex);
		}
	}

	void check(BackupHeader header) throws IOException {
		if (header.versions().level() > this.supported.level()) {
			throw new IOException(("The backup requires application level %s, but vr.application.level is %s. "
					+ "Use the release that took the backup, or a later one")
				.formatted(header.versions().level(), this.supported.level()));
		}
		checkSize(header.checkpointBytes());
	}

	void checkSize(long checkpointBytes) throws IOException {
		if (checkpointBytes > this.heap.bytes() / HEAP_PER_BACKUP) {
			throw new IOException(("The backup has %s MB, which is more than half of this replica's heap of %s MB. "
					+ "Restart the member with a larger -Xmx. Three times the backup is recommended for each replica")
				.formatted(checkpointBytes / MEGABYTE, this.heap.bytes() / MEGABYTE));
		}
	}

	IOException withPath(IOException failure) {
		return new IOException("vr.restore.from=" + this.file + ": " + failure.getMessage(), failure);
	}

}
