package dev.viewstamped.internal.boot.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.autoconfigure.VrProperties.StorageMode;
import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.storage.DirectoryContents;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * What {@code vr.storage.mode} and {@code vr.storage.directory} amount to. A directory
 * that is set implies durable mode, unless the mode is set too.
 */
public record StorageChoice(boolean durable, Path directory) {

	public static final String DEFAULT_DIRECTORY = "./vr-data";

	private static final Log logger = LogFactory.getLog(StorageChoice.class);

	static StorageChoice of(VrProperties.Storage storage) {
		Optional<Path> directory = Optional.ofNullable(storage.directory()).filter((it) -> !it.toString().isBlank());
		return new StorageChoice(
				(storage.mode() != null) ? storage.mode() == StorageMode.DURABLE : directory.isPresent(),
				directory.orElse(Path.of(DEFAULT_DIRECTORY)));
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
