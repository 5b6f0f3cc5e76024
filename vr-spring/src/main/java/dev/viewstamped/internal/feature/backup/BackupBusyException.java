package dev.viewstamped.internal.feature.backup;

/**
 * Thrown if a backup cannot start because another one is being taken, or the groups are
 * changing.
 */
@SuppressWarnings("serial")
public final class BackupBusyException extends IllegalStateException {

	BackupBusyException() {
		super("This replica is already taking a backup. Try again when it has finished, or ask another replica");
	}

	public BackupBusyException(String reason) {
		super(reason + ". Try again later");
	}

}
