package dev.viewstamped.internal.feature.backup;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.protocol.state.InvalidBackupException;

/**
 * Reads a {@link BackupFile} from the file system. The messages of the exceptions are
 * meant for operators. They do not repeat the path, which the caller puts before them.
 */
public final class BackupFiles {

	private static final int BUFFER_BYTES = 64 * 1024;

	private BackupFiles() {
	}

	/**
	 * Read and verify only the header of a backup.
	 * @throws IOException if the file cannot be read or has no valid header
	 */
	public static BackupHeader readHeader(Path file) throws IOException {
		try (InputStream in = open(file)) {
			return BackupFile.readHeader(in);
		}
	}

	/**
	 * Read and verify only the header of one group's backup.
	 * @throws IOException if the file cannot be read or has no valid header for the group
	 */
	public static BackupHeader readHeader(Path file, int number) throws IOException {
		try (InputStream in = open(file)) {
			return BackupFile.readHeader(in, number);
		}
	}

	/**
	 * Verify every byte of a backup, in constant memory.
	 * @throws IOException if the file cannot be read or is not a valid backup
	 */
	public static BackupHeader verify(Path file) throws IOException {
		try (InputStream in = open(file)) {
			return BackupFile.verify(in);
		}
	}

	/**
	 * Verify a file, and read one group's backup from it.
	 * @throws IOException if the file cannot be read or is not a valid backup
	 */
	public static BackupFile read(Path file, int number) throws IOException {
		return BackupFile.read(() -> open(file), number);
	}

	private static InputStream open(Path file) throws IOException {
		try {
			BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
			if (attributes.isDirectory()) {
				throw new InvalidBackupException("The path is a directory. Name one of the backup files in it");
			}
			if (!attributes.isRegularFile()) {
				throw new InvalidBackupException("The path is not a regular file. Save the backup to a file first");
			}
			return new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
		}
		catch (NoSuchFileException ex) {
			throw new InvalidBackupException("The file does not exist", ex);
		}
		catch (AccessDeniedException ex) {
			throw new InvalidBackupException("The user of this process is not permitted to read the file", ex);
		}
	}

}
