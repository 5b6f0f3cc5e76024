package dev.viewstamped.internal.protocol.state;

import java.io.IOException;

/**
 * Thrown if a file is not a complete, undamaged backup that this release can read. The
 * message says what is wrong and what to do.
 */
@SuppressWarnings("serial")
public final class InvalidBackupException extends IOException {

	public InvalidBackupException(String message) {
		super(message);
	}

	public InvalidBackupException(String message, Throwable cause) {
		super(message, cause);
	}

}
