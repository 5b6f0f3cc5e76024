package dev.viewstamped.internal.feature.backup;

/**
 * Thrown if the requested kind of backup could not be restored.
 */
@SuppressWarnings("serial")
public final class BackupRefusedException extends IllegalStateException {

	BackupRefusedException(String message) {
		super(message);
	}

}
