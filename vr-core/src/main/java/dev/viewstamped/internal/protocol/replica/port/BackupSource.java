package dev.viewstamped.internal.protocol.replica.port;

import java.io.IOException;

import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;

/**
 * Port to the backup from which a new group is restored. The read methods block, and are
 * called off the event loop. The message of an exception is shown to operators on every
 * founder, so it names the file and the remedy.
 */
public interface BackupSource {

	/**
	 * Read only the header, to find out whether the file has been replaced.
	 * @throws IOException if the file cannot be read
	 */
	BackupHeader readHeader() throws IOException;

	/**
	 * Read and verify the backup.
	 * @throws IOException if the file cannot be read, is damaged, or needs more memory or
	 * newer versions than this process has
	 */
	BackupFile read() throws IOException;

	/**
	 * Return whether the restored group's time starts at the current time, even if the
	 * backup's time is later. Never blocks.
	 */
	default boolean resetsTime() {
		return false;
	}

}
