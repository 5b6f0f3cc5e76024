package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.Optional;

import dev.viewstamped.internal.protocol.replica.port.StoredState;

/** Reads a simulated directory as {@code vr.restore.from} does. */
public final class RestorableDirectories {

	private RestorableDirectories() {
	}

	/** Return the state, or nothing if a restore refuses the directory. */
	public static Optional<StoredState> read(StorageDirectory directory) {
		try {
			return Optional.of(DirectoryContents.read(directory, false, Long.MAX_VALUE, (bytes) -> {
			}, (notice) -> {
			}).state());
		}
		catch (IOException ex) {
			return Optional.empty();
		}
	}

}
