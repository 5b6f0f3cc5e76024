package dev.viewstamped.internal.protocol.replica.report;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * The part of a replica's status report that covers reconfiguration, standbys and rolling
 * upgrades.
 *
 * @param formedGroup whether this process took part in bootstrapping the group, which
 * therefore started empty or from a backup
 * @param change the progress of the latest membership change, as known to this replica
 * @param oldConfiguration the members of the previous epoch, or {@code null} in epoch 0
 * @param standbys the replicas that follow the log without a vote
 * @param versions the versions that the group has agreed on
 * @param upgrade the newer versions that the group could upgrade to, and what the upgrade
 * is waiting for
 * @param hasBackup whether this process is configured to restore a backup
 * @param restoredFrom the backup with which this process bootstrapped the group, if any
 * @param witness the witnesses, and what they keep
 * @param recovery the forced recoveries
 * @param autopilot the decisions of a group that manages its own members, or else
 * {@code null}
 */
public record MembershipReport(boolean formedGroup, GroupChange change, @Nullable Configuration oldConfiguration,
		List<Standby> standbys, Versions versions, UpgradeReport upgrade, boolean hasBackup,
		@Nullable RestoreReport restoredFrom, WitnessReport witness, ForcedRecoveryReport recovery,
		@Nullable AutopilotReport autopilot) {

	public MembershipReport(boolean formedGroup, GroupChange change, @Nullable Configuration oldConfiguration,
			List<Standby> standbys, Versions versions, UpgradeReport upgrade, boolean hasBackup,
			@Nullable RestoreReport restoredFrom, WitnessReport witness, ForcedRecoveryReport recovery) {
		this(formedGroup, change, oldConfiguration, standbys, versions, upgrade, hasBackup, restoredFrom, witness,
				recovery, null);
	}

	public MembershipReport(boolean formedGroup, GroupChange change, @Nullable Configuration oldConfiguration,
			List<Standby> standbys, Versions versions, UpgradeReport upgrade) {
		this(formedGroup, change, oldConfiguration, standbys, versions, upgrade, false, null, WitnessReport.NONE,
				ForcedRecoveryReport.NONE);
	}

}
