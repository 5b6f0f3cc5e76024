package dev.viewstamped.internal.storage;

import dev.viewstamped.internal.diagnostics.ConditionText;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a directory cannot be used to store this replica's state. The directory is
 * left unchanged.
 */
public class StorageException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String remedy;

	/**
	 * Create a new exception.
	 * @param message the problem, including the path and the offending value
	 * @param remedy the action that the operator can take
	 * @param cause the cause, or {@code null} if there is none
	 */
	public StorageException(String message, String remedy, @Nullable Throwable cause) {
		super(message, cause);
		this.remedy = remedy;
	}

	static StorageException unreadable(StorageDirectory directory, Exception cause) {
		return new StorageException("The directory %s cannot be read: %s".formatted(directory.location(), cause),
				"The data is unchanged. Check the disk, and start the application again. If the error persists and the "
						+ "other members have the state, move the files of vr.storage.directory into a subdirectory, and start this member without them. "
						+ ConditionText.SAVE_DIRECTORY,
				cause);
	}

	static StorageException unwritable(StorageDirectory directory, Exception cause) {
		return new StorageException("The directory %s cannot be written: %s".formatted(directory.location(), cause),
				"Check that the disk works and has free space, then restart the application", cause);
	}

	public String getRemedy() {
		return this.remedy;
	}

}
