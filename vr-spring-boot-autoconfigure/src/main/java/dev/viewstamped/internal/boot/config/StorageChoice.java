package dev.viewstamped.internal.boot.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.autoconfigure.VrProperties.StorageMode;
import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.storage.DirectoryContents;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * What {@code vr.storage.mode} and {@code vr.storage.directory} amount to. A directory
 * that is set implies durable mode, unless the mode is set too.
 *
 * @param explicit whether the directory is set, instead of being the default
 */
public record StorageChoice(boolean durable, Path directory, boolean explicit) {

	public static final String DEFAULT_DIRECTORY = "./vr-data";

	/** The file systems of containers, and those in memory. */
	private static final Set<String> EPHEMERAL_FILE_SYSTEMS = Set.of("overlay", "fuse.fuse-overlayfs", "tmpfs",
			"ramfs");

	private static final Log logger = LogFactory.getLog(StorageChoice.class);

	static StorageChoice of(VrProperties.Storage storage) {
		Optional<Path> directory = Optional.ofNullable(storage.directory()).filter((it) -> !it.toString().isBlank());
		return new StorageChoice(
				(storage.mode() != null) ? storage.mode() == StorageMode.DURABLE : directory.isPresent(),
				directory.orElse(Path.of(DEFAULT_DIRECTORY)), directory.isPresent());
	}

	/**
	 * Return a warning if the directory, which must exist, was set but is not on a
	 * volume.
	 */
	@Nullable String ephemeralWarning() {
		Path path = this.directory.toAbsolutePath().normalize();
		try {
			String type = Files.getFileStore(path).type();
			return (this.explicit && EPHEMERAL_FILE_SYSTEMS.contains(type))
					? "The directory %s is on a file system of type '%s', so its data is lost when the container is replaced or the machine restarts. Take a backup first, because this may be the only copy. Then mount a volume at vr.storage.directory"
						.formatted(path, type)
					: null;
		}
		catch (IOException ex) {
			logger.warn("Cannot tell whether the directory " + path + " is on a volume: " + ex);
			return null;
		}
	}

	/**
	 * Warn if the directory holds data, which a replica in memory mode does not use.
	 */
	void warnOfIgnoredData() {
		Path path = this.directory.toAbsolutePath().normalize();
		try {
			if (DirectoryContents.existIn(path)) {
				logger.warn("The directory " + path
						+ " holds the data of a replica, but this replica runs in memory mode and ignores it. "
						+ "If the group has not run without that data since, set 'vr.storage.mode=durable' to resume from it. "
						+ ConditionText.SAVE_DIRECTORY);
			}
		}
		catch (IOException ex) {
			logger.warn(
					"This replica runs in memory mode, and cannot tell whether it ignores data in " + path + ": " + ex);
		}
	}

}
