package dev.viewstamped.internal.feature.backup;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.storage.OwnerOnly;
import dev.viewstamped.internal.storage.PeriodicSync;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * A directory of backups, which replicas and groups may share. A file counts as a backup
 * of this group only if its header is valid and has the group's name, and if the file has
 * the name and the length that follow from the header. No other file is ever deleted,
 * apart from the group's own drafts.
 */
public final class BackupDirectory {

	private static final Log logger = NonBlockingLog.of(BackupDirectory.class);

	private static final String SUFFIX = ".vrbackup";

	private static final String DRAFT_SUFFIX = ".partial";

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
		.withZone(ZoneOffset.UTC);

	private static final int MAX_PREFIX_LENGTH = 100;

	private static final int ID_DIGITS = 8;

	/**
	 * The age at which an unchanged partial backup file counts as abandoned.
	 */
	private static final Duration ABANDONED = Duration.ofMinutes(10);

	private final Path path;

	private final String group;

	private final Pattern drafts;

	/**
	 * Refer to a directory, without accessing it.
	 * @param path the directory
	 * @param group the name of the group
	 */
	public BackupDirectory(Path path, String group) {
		this.path = path.toAbsolutePath().normalize();
		this.group = group;
		this.drafts = Pattern.compile(Pattern.quote("." + prefix(group)) + "-member\\d+" + Pattern.quote(DRAFT_SUFFIX));
	}

	/**
	 * Create the directory if it does not exist, and check that it is writable.
	 * @throws IOException if files cannot be created in it
	 */
	void prepare() throws IOException {
		create();
		Files.delete(Files.createTempFile(this.path, ".probe", ".tmp"));
	}

	private void create() throws IOException {
		if (!Files.isDirectory(this.path)) {
			Files.createDirectories(this.path, OwnerOnly.DIRECTORY.attributes(this.path));
		}
	}

	public Path path() {
		return this.path;
	}

	/**
	 * Return the file name of a backup. The names of a group's backups sort by time.
	 * @return a name that is safe in every file system and in an HTTP header
	 */
	public static String fileName(BackupHeader header) {
		return prefix(header.group()) + "-" + TIME.format(header.takenAt()) + "-"
				+ Header.format(header.groupId()).substring(0, ID_DIGITS) + "-op" + header.opNumber() + SUFFIX;
	}

	private static String prefix(String group) {
		String safe = group.replaceAll("[^A-Za-z0-9_-]|^-", "_");
		return safe.substring(0, Math.min(safe.length(), MAX_PREFIX_LENGTH));
	}

	/**
	 * List the backups of the group, whatever their group ID.
	 * @return their headers, the newest first
	 * @throws IOException if the directory cannot be read
	 */
	public List<BackupHeader> list() throws IOException {
		List<BackupHeader> headers = new ArrayList<>();
		for (Path file : files(prefix(this.group) + "-*" + SUFFIX)) {
			BackupHeader header = headerOf(file);
			if (header != null) {
				headers.add(header);
			}
		}
		headers.sort(Comparator.comparing(BackupHeader::takenAt).reversed());
		return headers;
	}

	private @Nullable BackupHeader headerOf(Path file) {
		try {
			BackupHeader header = BackupFiles.readHeader(file);
			return (header.group().equals(this.group) && file.endsWith(fileName(header))
					&& Files.size(file) == BackupFile.sizeBytes(header)) ? header : null;
		}
		catch (IOException ex) {
			logger.debug("Ignoring " + file + ", which is not a backup", ex);
			return null;
		}
	}

	private List<Path> files(String glob) throws IOException {
		List<Path> files = new ArrayList<>();
		try (DirectoryStream<Path> entries = Files.newDirectoryStream(this.path, glob)) {
			entries.forEach(files::add);
			return List.copyOf(files);
		}
		catch (NoSuchFileException _) {
			// The directory is missing, and the next backup creates it again
			return List.of();
		}
		catch (DirectoryIteratorException ex) {
			throw ex.getCause();
		}
	}

	/**
	 * Create the file for a backup, under a hidden name. It shows other replicas that a
	 * backup is in progress.
	 * @param memberId the ID of the replica, whose earlier draft is replaced
	 * @return the draft, which the caller must close
	 * @throws IOException if the file cannot be created
	 */
	public Draft draft(int memberId) throws IOException {
		create();
		return new Draft(this.path.resolve("." + prefix(this.group) + "-member" + memberId + DRAFT_SUFFIX));
	}

	private List<Path> draftsChanged(Predicate<Instant> when) throws IOException {
		List<Path> found = new ArrayList<>();
		for (Path file : files("*" + DRAFT_SUFFIX)) {
			try {
				if (this.drafts.matcher(String.valueOf(file.getFileName())).matches()
						&& when.test(Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS).toInstant())) {
					found.add(file);
				}
			}
			catch (NoSuchFileException _) {
				logger.debug("The draft " + file + " was completed or withdrawn in the meantime");
			}
		}
		return found;
	}

	/**
	 * Delete abandoned drafts, and the oldest backups with the group ID of a new backup.
	 * Backups with other group IDs are kept, because they hold state that this group has
	 * lost. Age is by op-number, so a wrong clock cannot delete a newer state first.
	 * @param latest the backup that has just succeeded, which is never deleted
	 * @param retain the number of backups to keep
	 * @throws IOException if a file cannot be deleted
	 */
	public void prune(BackupHeader latest, int retain) throws IOException {
		List<BackupHeader> surplus = list().stream()
			.filter((header) -> header.groupId().equals(latest.groupId()))
			.sorted(Comparator.comparingLong(BackupHeader::opNumber).thenComparing(BackupHeader::takenAt).reversed())
			.skip(retain)
			.filter((header) -> !header.equals(latest))
			.toList();
		for (BackupHeader header : surplus) {
			Files.deleteIfExists(this.path.resolve(fileName(header)));
		}
		for (Path draft : draftsChanged((time) -> time.isBefore(latest.takenAt().minus(ABANDONED)))) {
			Files.deleteIfExists(draft);
		}
	}

	/**
	 * Callback that writes the content of a backup file.
	 */
	@FunctionalInterface
	public interface Content {

		/**
		 * Write the whole file.
		 * @param out the target, which is flushed but not closed
		 * @throws IOException if writing fails
		 */
		void writeTo(OutputStream out) throws IOException;

	}

	/**
	 * A backup that is being written. Closing it deletes the file, unless it has been
	 * published.
	 */
	public final class Draft implements AutoCloseable {

		private final Path file;

		private final FileChannel channel;

		private Draft(Path file) throws IOException {
			Files.deleteIfExists(file);
			this.file = file;
			this.channel = FileChannel.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
					OwnerOnly.FILE.attributes(file));
		}

		/**
		 * Return whether another replica is writing a backup to the directory.
		 * @param now the current time
		 * @param patience how recently its draft must have changed
		 * @throws IOException if the directory cannot be read
		 */
		public boolean hasRival(Instant now, Duration patience) throws IOException {
			return draftsChanged((time) -> Duration.between(time, now).abs().compareTo(patience) < 0).stream()
				.anyMatch((other) -> !other.equals(this.file));
		}

		/**
		 * Wrap content so that the file is synced in steps, because the journal may be on
		 * the same disk. Only a block device qualifies: a mounted bucket may upload the
		 * whole file at each sync.
		 */
		Content syncedInSteps(Content content, LongSupplier nanoTime) {
			if (!isOnBlockDevice()) {
				return content;
			}
			PeriodicSync sync = new PeriodicSync(() -> this.channel.force(false), nanoTime, () -> false);
			return (out) -> content.writeTo(new Backups.ProgressStream(out, sync::onWritten));
		}

		private boolean isOnBlockDevice() {
			try {
				return Files.getFileStore(this.file).name().startsWith("/dev/");
			}
			catch (IOException ex) {
				logger.debug("The file system of " + this.file + " is unknown", ex);
				return false;
			}
		}

		/**
		 * Write the backup, sync it, verify it, and give it its name.
		 * @param header the header of the backup
		 * @param content the bytes of the backup
		 * @throws IOException if a step fails
		 */
		public void publish(BackupHeader header, Content content) throws IOException {
			content.writeTo(new Backups.ProgressStream(Channels.newOutputStream(this.channel), (_) -> {
			}));
			this.channel.force(true);
			this.channel.close();
			if (!BackupFiles.verify(this.file).equals(header)) {
				throw new IOException("Another process has replaced " + this.file);
			}
			Path directory = BackupDirectory.this.path;
			Files.move(this.file, directory.resolve(fileName(header)), StandardCopyOption.ATOMIC_MOVE);
			// Windows cannot sync a directory
			if (File.separatorChar != '\\') {
				try (FileChannel entries = FileChannel.open(directory, StandardOpenOption.READ)) {
					entries.force(true);
				}
			}
		}

		@Override
		public void close() throws IOException {
			try (this.channel) {
				Files.deleteIfExists(this.file);
			}
		}

	}

}
