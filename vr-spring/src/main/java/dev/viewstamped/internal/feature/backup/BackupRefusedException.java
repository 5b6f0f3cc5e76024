package dev.viewstamped.internal.feature.backup;

/**
 * Thrown to refuse a kind of backup that would be impossible to restore.
 */
@SuppressWarnings("serial")
public final class BackupRefusedException extends IllegalStateException {

	BackupRefusedException(String message) {
		super(message);
	}

}
