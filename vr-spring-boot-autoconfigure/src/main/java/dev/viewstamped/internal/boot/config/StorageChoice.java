package dev.viewstamped.internal.boot.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.autoconfigure.VrProperties.StorageMode;
import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.diagnostics.SettingText;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.storage.DirectoryContents;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.StringUtils;

/**
 * What {@code vr.storage.mode} and {@code vr.storage.directory} amount to. A directory
 * that is set implies durable mode, unless the mode is set too.
 *
 * @param explicit whether the directory is set, instead of being the default
 */
public record StorageChoice(boolean durable, Path directory, boolean explicit) {

	public static final String DEFAULT_DIRECTORY = "./vr-data";

	static final String REMEDY = "To keep the data on a volume, set %s. If it may be lost when all instances stop, set %s"
		.formatted(SettingText.of("vr.storage.directory", "<path>"), SettingText.of("vr.storage.mode", "memory"));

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

	/** Return whether either property is set, before the properties are bound. */
	public static boolean isNamed(Binder binder) {
		return Stream.of("vr.storage.mode", "vr.storage.directory")
			.anyMatch((name) -> StringUtils.hasText(binder.bind(name, String.class).orElse(null)));
	}

	/** Return the refusal of a deployed replica that sets neither property. */
	public static StartupException notNamed() {
		return new StartupException("This application does not say where its replica keeps the data", REMEDY + ".");
	}

	/** Return whether the replica is durable, and its directory has ever held a group. */
	boolean holdsGroup() {
		return this.durable && DirectoryContents.isUsed(this.directory);
	}

	/**
	 * Return a warning if the directory was set but is not on a volume.
	 */
	@Nullable String ephemeralWarning() {
		String problem = this.explicit ? whyEphemeral() : null;
		return (problem != null) ? problem
				+ ". Take a backup first, because this may be the only copy. Then mount a volume at vr.storage.directory"
				: null;
	}

	/** Return why the directory, which need not exist, will not last, if it will not. */
	@Nullable String whyEphemeral() {
		Path path = this.directory.toAbsolutePath().normalize();
		try {
			String type = Files
				.getFileStore(Stream.iterate(path, Objects::nonNull, Path::getParent)
					.filter(Files::exists)
					.findFirst()
					.orElse(path))
				.type();
			return EPHEMERAL_FILE_SYSTEMS.contains(type)
					? "The directory %s is on a file system of type '%s', so its data is lost when the container is replaced or the machine restarts"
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
