package dev.viewstamped.internal.storage;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.StampedLock;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * File system implementation of a replica's storage directory. A file lock prevents other
 * processes from using it.
 */
public final class FileDirectory implements StorageDirectory {

	static final String LOCK = "lock";

	private static final String PROPERTY = "vr.storage.directory";

	/**
	 * The most bytes per read or write. A channel copies them into direct memory, of
	 * which a container may have only a few megabytes.
	 */
	private static final int PIECE_BYTES = 1 << 18;

	/** The maximum wait for free disk space, and for running operations on close. */
	private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

	/**
	 * The directories that this process has locked, by real path. Their lock files must
	 * not be opened again, because on POSIX systems closing any channel to a file
	 * releases the process's lock on it.
	 */
	private static final Map<Path, FileChannel> LOCKS = new ConcurrentHashMap<>();

	private final Path path;

	private volatile FileChannel lock;

	private final ResourceShortage shortage;

	private final Map<String, FileChannel> channels = new ConcurrentHashMap<>();

	/** The file key (inode) of each open file by name, to detect replaced files. */
	private final Map<String, Object> keys = new ConcurrentHashMap<>();

	/**
	 * Operations in progress hold the read lock. Closing takes the write lock
	 * permanently, since another process may own the directory afterwards.
	 */
	private final StampedLock use = new StampedLock();

	private FileDirectory(Path path) {
		this.path = path;
		this.shortage = new ResourceShortage(path.toFile(), TIMEOUT_NANOS);
		this.lock = lock(path, this.keys);
	}

	/**
	 * Open and lock a directory, creating it if necessary.
	 * @throws StorageException if the directory is not readable and writable, or is
	 * already in use
	 */
	public static FileDirectory open(Path path) {
		return new FileDirectory(path.toAbsolutePath().normalize());
	}

	private static synchronized FileChannel lock(Path directory, Map<String, Object> keys) {
		FileChannel channel = null;
		try {
			Files.createDirectories(directory, OwnerOnly.DIRECTORY.attributes(directory));
			directory.getFileSystem().provider().checkAccess(directory, AccessMode.READ, AccessMode.WRITE);
			Path real = directory.toRealPath();
			LOCKS.values().removeIf((lock) -> !lock.isOpen());
			if (LOCKS.containsKey(real)) {
				throw inUse(directory);
			}
			channel = FileChannel.open(directory.resolve(LOCK),
					Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), OwnerOnly.FILE.attributes(directory));
			if (!isLocked(channel)) {
				close(channel);
				throw inUse(directory);
			}
			LOCKS.put(real, channel);
			OwnerOnly.warnIfShared(directory);
			OwnerOnly.FILE.apply(directory.resolve(LOCK));
			keys.put(LOCK, key(directory.resolve(LOCK)));
			return channel;
		}
		catch (IOException ex) {
			close(channel);
			throw unusable(directory, (ex instanceof AccessDeniedException)
					? "this process does not have read and write permission for " + ex.getMessage() : ex.toString(),
					ex);
		}
	}

	/**
	 * Read a directory without changing it, and keep replicas from opening it meanwhile.
	 * Other processes may read it at the same time.
	 * @throws IOException if a replica is using it, or the reader fails
	 */
	static synchronized <T> T readUnused(Path directory, Reader<T> reader) throws IOException {
		FileChannel own = LOCKS.get(directory.toRealPath());
		if (own == null || !own.isOpen()) {
			Path file = directory.resolve(LOCK);
			try (FileChannel channel = Files.exists(file) ? FileChannel.open(file) : null) {
				if (channel == null || channel.tryLock(0, Long.MAX_VALUE, true) != null) {
					return reader.read(new ReadOnlyDirectory(directory));
				}
			}
		}
		throw new IOException("The directory is in use by a replica. Stop that replica, or take a backup from it");
	}

	private static Object key(Path file) throws IOException {
		// Fall back to the path if there are no file keys, as on Windows, where an open
		// file cannot be removed
		return Objects.requireNonNullElse(Files.readAttributes(file, BasicFileAttributes.class).fileKey(), file);
	}

	private static boolean isLocked(FileChannel channel) throws IOException {
		try {
			FileLock lock = channel.tryLock();
			return lock != null;
		}
		catch (OverlappingFileLockException _) {
			return false;
		}
	}

	private static StorageException inUse(Path directory) {
		return new StorageException("The directory %s (%s) is in use by another replica".formatted(directory, PROPERTY),
				"Stop the other process, or set " + PROPERTY
						+ " to a separate directory for each replica. In tests, @EmbeddedVr provides a temporary directory",
				null);
	}

	private static StorageException unusable(Path directory, String reason, Throwable cause) {
		return new StorageException("The directory %s (%s) cannot be used: %s".formatted(directory, PROPERTY, reason),
				"Set " + PROPERTY + " to a directory that this process can create, read and write", cause);
	}

	private static void close(@Nullable FileChannel channel) {
		if (channel != null) {
			try {
				channel.close();
			}
			catch (IOException ex) {
				throw new StorageException("Failed to close a storage file: " + ex, "Check the disk", ex);
			}
		}
	}

	@Override
	public String location() {
		return this.path.toString();
	}

	@Override
	@SuppressWarnings("StreamResourceLeak") // The stream is closed here
	public List<String> list() throws IOException {
		List<String> names = new ArrayList<>();
		try (Stream<Path> files = this.shortage.retry(() -> Files.list(this.path))) {
			files.forEach((file) -> names.add(String.valueOf(file.getFileName())));
		}
		catch (UncheckedIOException ex) {
			throw Objects.requireNonNull(ex.getCause());
		}
		names.remove(LOCK);
		return names;
	}

	@Override
	public long size(String name) throws IOException {
		try {
			return Files.size(this.path.resolve(name));
		}
		catch (NoSuchFileException _) {
			return -1;
		}
	}

	@Override
	public void read(String name, long position, ByteBuffer into) throws IOException {
		use(() -> read(channel(name, false), position, into));
	}

	static void read(FileChannel channel, long position, ByteBuffer into) throws IOException {
		int count = 0;
		for (long at = position; count >= 0 && into.hasRemaining(); at += count) {
			count = channel.read(piece(into), at);
			into.position(into.position() + Math.max(0, count));
		}
	}

	private static ByteBuffer piece(ByteBuffer buffer) {
		return buffer.slice(buffer.position(), Math.min(buffer.remaining(), PIECE_BYTES));
	}

	@Override
	public void write(String name, long position, ByteBuffer from) throws IOException {
		use(() -> {
			FileChannel channel = channel(name, true);
			long at = position;
			while (from.hasRemaining()) {
				long next = at;
				int count = this.shortage.retry(() -> channel.write(piece(from), next));
				from.position(from.position() + count);
				at += count;
			}
		});
	}

	@Override
	public void sync(String name) throws IOException {
		use(() -> channel(name, false).force(false));
	}

	@Override
	public void trim(String name, long size) throws IOException {
		use(() -> channel(name, false).truncate(size));
	}

	@Override
	public void rename(String from, String to) throws IOException {
		use(() -> {
			// Windows cannot rename open files
			closeChannel(from);
			closeChannel(to);
			Files.move(this.path.resolve(from), this.path.resolve(to), StandardCopyOption.ATOMIC_MOVE,
					StandardCopyOption.REPLACE_EXISTING);
		});
	}

	@Override
	public void moveInto(String subdirectory, List<String> names) throws IOException {
		Path target = this.path.resolve(subdirectory);
		use(() -> Files.createDirectories(target, OwnerOnly.DIRECTORY.attributes(target)));
		syncDirectory();
		for (String name : names) {
			rename(name, subdirectory + "/" + name);
		}
		sync(target);
		syncDirectory();
	}

	@Override
	public long usableBytes() {
		return (totalBytes() == Long.MAX_VALUE) ? Long.MAX_VALUE : this.path.toFile().getUsableSpace();
	}

	@Override
	public long totalBytes() {
		// Some network file systems report no size
		long bytes = this.path.toFile().getTotalSpace();
		return (bytes > 0) ? bytes : Long.MAX_VALUE;
	}

	@Override
	public void delete(String name) throws IOException {
		use(() -> {
			closeChannel(name);
			Files.deleteIfExists(this.path.resolve(name));
		});
	}

	@Override
	public void syncDirectory() throws IOException {
		sync(this.path);
	}

	private void sync(Path directory) throws IOException {
		if (File.separatorChar == '\\') {
			// Windows cannot sync a directory, and its file system journals changes to
			// file names
			return;
		}
		use(() -> {
			try (FileChannel channel = open(directory, StandardOpenOption.READ)) {
				channel.force(true);
			}
		});
	}

	@Override
	public @Nullable String findReplaced(Collection<String> names) throws IOException {
		for (String name : names) {
			// Keep the file open, so that a replacement file cannot get the same inode
			use(() -> channel(name, false));
			if (!isInPlace(name)) {
				return name;
			}
		}
		return holdsLock() ? null : LOCK;
	}

	private boolean holdsLock() throws IOException {
		return this.lock.isOpen() && isInPlace(LOCK);
	}

	private boolean isInPlace(String name) throws IOException {
		try {
			return key(this.path.resolve(name)).equals(this.keys.get(name));
		}
		catch (NoSuchFileException _) {
			return false;
		}
	}

	@Override
	public void reclaim() throws IOException {
		use(() -> {
			for (String name : this.channels.keySet()) {
				closeChannel(name);
			}
			if (!holdsLock()) {
				this.lock.close();
				try {
					this.lock = lock(this.path, this.keys);
				}
				catch (StorageException ex) {
					throw new IOException(ex.getMessage(), ex);
				}
			}
		});
	}

	@Override
	public void hurry() {
		this.shortage.disableRetries();
	}

	/**
	 * {@inheritDoc}
	 * @throws StorageException if an operation does not complete in time, in which case
	 * the directory remains locked until this process exits
	 */
	@Override
	public void close() {
		if (this.use.isWriteLocked()) {
			return;
		}
		if (!awaitOperations()) {
			throw new StorageException("The directory %s is still in use".formatted(this.path), "Check the disk", null);
		}
		this.channels.values().forEach(FileDirectory::close);
		this.channels.clear();
		close(this.lock);
	}

	private boolean awaitOperations() {
		try {
			return this.use.tryWriteLock() != 0 || this.use.tryWriteLock(TIMEOUT_NANOS, TimeUnit.NANOSECONDS) != 0;
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	private void use(Operation operation) throws IOException {
		long stamp = this.use.tryReadLock();
		if (stamp == 0) {
			throw new IOException("The directory is closed");
		}
		try {
			operation.run();
		}
		finally {
			this.use.unlockRead(stamp);
		}
	}

	private FileChannel channel(String name, boolean create) throws IOException {
		FileChannel channel = this.channels.get(name);
		// Reopen a closed channel, because interrupting a thread that uses it closes it
		if (channel == null || !channel.isOpen()) {
			Path file = this.path.resolve(name);
			channel = create
					? this.shortage.retry(
							() -> FileChannel.open(file,
									Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ,
											StandardOpenOption.WRITE),
									OwnerOnly.FILE.attributes(file)))
					: open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
			this.channels.put(name, channel);
			this.keys.put(name, key(file));
			// Restrict the permissions, which a manual copy may have left too broad
			OwnerOnly.FILE.apply(file);
		}
		return channel;
	}

	private FileChannel open(Path file, OpenOption... options) throws IOException {
		return this.shortage.retry(() -> FileChannel.open(file, options));
	}

	private void closeChannel(String name) throws IOException {
		this.keys.remove(name);
		FileChannel channel = this.channels.remove(name);
		if (channel != null) {
			channel.close();
		}
	}

	@FunctionalInterface
	interface Reader<T> {

		T read(StorageDirectory directory) throws IOException;

	}

	/**
	 * An operation that may start only while this process owns the directory.
	 */
	@FunctionalInterface
	private interface Operation {

		void run() throws IOException;

	}

}
