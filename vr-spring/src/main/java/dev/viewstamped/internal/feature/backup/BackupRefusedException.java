package dev.viewstamped.internal.feature.backup;

/**
 * Thrown if a backup of an application with several groups is requested from a witness,
 * or with stale consistency.
 */
@SuppressWarnings("serial")
public final class BackupRefusedException extends IllegalStateException {

	public BackupRefusedException(String message) {
		super(message);
	}

}
