package dev.viewstamped.internal.io.storage;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Retries, for a limited time, file operations that fail for lack of disk space or file
 * descriptors. Such an operation has done nothing, so it is safe to repeat; any other
 * failure is the disk's.
 */
final class ResourceShortage {

	/** The system's messages for EMFILE, ENFILE, ENOSPC and EDQUOT. */
	private static final List<String> MESSAGES = List.of("Too many open files", "No space left on device",
			"Disk quota exceeded");

	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private static final Log logger = LogFactory.getLog(ResourceShortage.class);

	private final String location;

	private final long patienceNanos;

	private volatile boolean hurried;

	/**
	 * Create a policy.
	 * @param location the directory, for the log
	 * @param patienceNanos how long to try again
	 */
	ResourceShortage(String location, long patienceNanos) {
		this.location = location;
		this.patienceNanos = patienceNanos;
	}

	/**
	 * Try nothing again any more.
	 */
	void hurry() {
		this.hurried = true;
	}

	/**
	 * Do something that a shortage may prevent.
	 * @param operation the operation, which has no effect if it throws
	 * @return its result
	 * @throws IOException if it fails otherwise, or the shortage does not pass
	 */
	<T> T sitOut(FileOperation<T> operation) throws IOException {
		long beginNanos = System.nanoTime();
		boolean logged = false;
		while (true) {
			try {
				return operation.run();
			}
			catch (IOException ex) {
				if (this.hurried || !isShortage(ex) || System.nanoTime() - beginNanos >= this.patienceNanos) {
					throw ex;
				}
				if (!logged) {
					logged = true;
					logger.warn("The directory %s is temporarily unusable; retrying for up to %s s: %s"
						.formatted(this.location, TimeUnit.NANOSECONDS.toSeconds(this.patienceNanos), ex));
				}
				LockSupport.parkNanos(PAUSE_NANOS);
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
	 * @param <T> the type of its result
	 */
	@FunctionalInterface
	interface FileOperation<T> {

		T run() throws IOException;

	}

}
