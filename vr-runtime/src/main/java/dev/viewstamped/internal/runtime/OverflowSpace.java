package dev.viewstamped.internal.runtime;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import dev.viewstamped.internal.storage.DurableOptions;
import org.jspecify.annotations.Nullable;

/**
 * The disk space for the old pages that have no room in the heap.
 *
 * @param directory the directory of the temporary file
 * @param maxBytes the maximum size of that file
 */
public record OverflowSpace(Path directory, long maxBytes) {

	/** Enough for a backup, a checkpoint file, a state transfer and a read at once. */
	private static final int QUOTAS = 4;

	private static final Set<String> MEMORY_FILE_SYSTEMS = Set.of("tmpfs", "ramfs");

	/**
	 * Choose the temporary directory or, failing that, the storage directory. Whether a
	 * directory is suitable depends on the size of its volume, because the quota must not
	 * follow the free space of one moment. One with enough free space is preferred.
	 * @param storage the storage directory, or {@code null} in memory mode
	 * @param storageBytes the space that the files of the storage may need
	 * @param problems receives why a directory is unsuitable
	 * @return the space, or {@code null} if neither directory is suitable
	 */
	public static @Nullable OverflowSpace find(long quotaBytes, Path temporary, @Nullable Path storage,
			long storageBytes, Consumer<String> problems) {
		OverflowSpace crowded = null;
		for (Path directory : (storage != null) ? List.of(temporary, storage) : List.of(temporary)) {
			OverflowSpace space = new OverflowSpace(directory.toAbsolutePath(),
					QUOTAS * Math.min(quotaBytes, DurableOptions.NO_QUOTA));
			String problem = space.problem(directory.equals(storage) ? existing(directory) : directory, storage,
					storageBytes);
			if (problem != null) {
				problems.accept(space.directory + " " + problem);
			}
			else if (space.freeBytes() >= space.maxBytes) {
				return space;
			}
			else if (crowded == null) {
				crowded = space;
			}
		}
		return crowded;
	}

	/** Return the space that is free now. */
	public long freeBytes() {
		return existing(this.directory).toFile().getUsableSpace();
	}

	private @Nullable String problem(Path existing, @Nullable Path storage, long storageBytes) {
		if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
			return "is not writable";
		}
		try {
			FileStore volume = Files.getFileStore(existing);
			if (MEMORY_FILE_SYSTEMS.contains(volume.type())) {
				return "is in memory";
			}
			boolean shared = storage != null && volume.equals(Files.getFileStore(existing(storage)));
			long roomBytes = volume.getTotalSpace() - (shared ? storageBytes : 0);
			return (roomBytes >= this.maxBytes) ? null : "has room for %s of the %s MB that are needed"
				.formatted(Math.max(0, roomBytes) >> 20, (this.maxBytes >> 20) + 1);
		}
		catch (IOException ex) {
			return "cannot be examined (" + ex + ")";
		}
	}

	/** Return the directory itself, or the one below which it will be created. */
	private static Path existing(Path directory) {
		Path parent = directory.toAbsolutePath().getParent();
		return (parent == null || Files.exists(directory)) ? directory : existing(parent);
	}

}
