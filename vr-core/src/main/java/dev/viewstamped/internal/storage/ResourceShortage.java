package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

/**
 * Retries file operations that fail for lack of disk space or file descriptors, for a
 * limited time. Such a failure has no effect, so the operation is safe to repeat. Any
 * other failure is treated as a disk failure.
 */
final class ResourceShortage {

	/** The operating system's messages for EMFILE, ENFILE, ENOSPC and EDQUOT. */
	private static final List<String> MESSAGES = List.of("Too many open files", "No space left on device",
			"Disk quota exceeded");

	private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private static final Log logger = NonBlockingLog.of(ResourceShortage.class);

	private final String location;

	private final long timeoutNanos;

	private volatile boolean retriesDisabled;

	/**
	 * Create a retry policy.
	 * @param location the directory, for log messages
	 * @param timeoutNanos how long to keep retrying
	 */
	ResourceShortage(String location, long timeoutNanos) {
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

	private static boolean isShortage(IOException ex) {
		String message = String.valueOf(ex.getMessage());
		return MESSAGES.stream().anyMatch(message::contains);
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
