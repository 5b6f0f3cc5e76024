package dev.viewstamped.test;

import dev.viewstamped.internal.group.ReplicaGroup;

/**
 * Creates a {@link VrBackupCheck} for a member of a cluster, which has no such bean.
 */
public final class BackupChecks {

	private BackupChecks() {
	}

	public static VrBackupCheck of(ReplicaGroup member) {
		return new VrBackupCheck(() -> member);
	}

}
