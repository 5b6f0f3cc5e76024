package dev.viewstamped.internal.storage;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

/**
 * Retries file operations that fail for lack of disk space or file descriptors, for a
 * limited time. Such a failure has no effect, so the operation is safe to repeat. Any
 * other failure is treated as a disk failure.
 */
final class ResourceShortage {

	/**
	 * The English messages of glibc and musl for EMFILE, ENFILE, ENOSPC and EDQUOT. They
	 * also reveal a quota, and a shortage that has already ended.
	 */
	private static final Pattern MESSAGES = Pattern
		.compile("Too many open files|No file descriptors|No space left|[Qq]uota exceeded");

	private static final long MIN_USABLE_BYTES = 4 << 20;

	private static final int MIN_DESCRIPTORS = 16;

	private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private static final Log logger = NonBlockingLog.of(ResourceShortage.class);

	private final File location;

	private final long timeoutNanos;

	private volatile boolean retriesDisabled;

	/**
	 * Create a retry policy.
	 * @param location the directory
	 * @param timeoutNanos how long to keep retrying
	 */
	ResourceShortage(File location, long timeoutNanos) {
		this.location = location;
		this.timeoutNanos = timeoutNanos;
	}

	void disableRetries() {
		this.retriesDisabled = true;
	}

	/**
	 * Run an operation, retrying it while it fails because of a resource shortage.
	 * @param operation the operation, which must have no effect if it throws
	 * @throws IOException if the operation fails for another reason or the shortage
	 * persists
	 */
	<T> T retry(FileOperation<T> operation) throws IOException {
		long startNanos = System.nanoTime();
		boolean logged = false;
		while (true) {
			try {
				return operation.run();
			}
			catch (IOException ex) {
				if (this.retriesDisabled || !isShortage(ex) || System.nanoTime() - startNanos >= this.timeoutNanos) {
					throw ex;
				}
				if (!logged) {
					logged = true;
					logger.warn("The directory %s is temporarily unusable; retrying for up to %s s: %s"
						.formatted(this.location, TimeUnit.NANOSECONDS.toSeconds(this.timeoutNanos), ex));
				}
				LockSupport.parkNanos(RETRY_DELAY_NANOS);
			}
		}
	}

	/** Java reports no error code, and the system may translate its message. */
	private boolean isShortage(IOException ex) {
		if (MESSAGES.matcher(String.valueOf(ex.getMessage())).find()) {
			return true;
		}
		boolean unexplained = ex.getClass() == IOException.class || ex.getClass() == FileSystemException.class;
		return unexplained && this.location.isDirectory()
				&& (this.location.getUsableSpace() < MIN_USABLE_BYTES || !canOpen(MIN_DESCRIPTORS));
	}

	private boolean canOpen(int descriptors) {
		try (DirectoryStream<Path> _ = Files.newDirectoryStream(this.location.toPath())) {
			return descriptors == 1 || canOpen(descriptors - 1);
		}
		catch (IOException _) {
			return false;
		}
	}

	/**
	 * An operation on a file.
	 *
	 * @param <T> the result type
	 */
	@FunctionalInterface
	interface FileOperation<T> {

		T run() throws IOException;

	}

}
