package dev.viewstamped.internal.feature.backup;

/**
 * Thrown if a backup cannot start because the replica is taking another one.
 */
@SuppressWarnings("serial")
public final class BackupBusyException extends IllegalStateException {

	BackupBusyException() {
		super("This replica is already taking a backup. Try again when it has finished, or ask another replica");
	}

}
