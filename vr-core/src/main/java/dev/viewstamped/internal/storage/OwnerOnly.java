package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

/**
 * Restricts storage files, and the directories that the library creates, to their owner,
 * where the file system supports POSIX permissions.
 */
public final class OwnerOnly {

	public static final OwnerOnly DIRECTORY = new OwnerOnly("rwx------");

	public static final OwnerOnly FILE = new OwnerOnly("rw-------");

	private static final Log logger = NonBlockingLog.of(OwnerOnly.class);

	private static final FileAttribute<?>[] NONE = {};

	private final Set<PosixFilePermission> permissions;

	private OwnerOnly(String permissions) {
		this.permissions = PosixFilePermissions.fromString(permissions);
	}

	/**
	 * Return the attributes with which to create a file or directory.
	 * @return the attributes, or an empty array if the file system does not support POSIX
	 * permissions
	 */
	public FileAttribute<?>[] attributes(Path path) {
		return isSupported(path) ? new FileAttribute<?>[] { PosixFilePermissions.asFileAttribute(this.permissions) }
				: NONE;
	}

	/**
	 * Restrict an existing file of the library to its owner. A file that belongs to
	 * another user is left unchanged.
	 * @throws IOException if the path does not exist
	 */
	void apply(Path path) throws IOException {
		if (!isSupported(path) || this.permissions.equals(Files.getPosixFilePermissions(path))) {
			return;
		}
		try {
			Files.setPosixFilePermissions(path, this.permissions);
		}
		catch (IOException ex) {
			logger.warn(
					"Failed to restrict the permissions of " + path + ", so other users may be able to read it: " + ex);
		}
	}

	/**
	 * Warn if all users can read or change a directory that the library has not created.
	 * It is left as it is, because other programs may depend on its permissions.
	 * @throws IOException if the directory does not exist
	 */
	static void warnIfShared(Path directory) throws IOException {
		Set<PosixFilePermission> found = isSupported(directory) ? Files.getPosixFilePermissions(directory) : Set.of();
		if (found.contains(PosixFilePermission.OTHERS_READ) || found.contains(PosixFilePermission.OTHERS_WRITE)) {
			logger
				.warn(("The directory %s is accessible to all users (%s). The replica's files in it are readable only "
						+ "by their owner. If nothing else needs the directory, restrict it with 'chmod 700'")
					.formatted(directory, PosixFilePermissions.toString(found)));
		}
	}

	private static boolean isSupported(Path path) {
		return path.getFileSystem().supportedFileAttributeViews().contains("posix");
	}

}
