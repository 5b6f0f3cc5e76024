package dev.viewstamped.internal.partitioning.backup;

import java.util.List;

import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.feature.backup.BackupBusyException;
import dev.viewstamped.internal.feature.backup.BackupRefusedException;
import dev.viewstamped.internal.feature.backup.Backups;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.partitioning.Partitioning;
import dev.viewstamped.internal.protocol.replica.port.CapturedState;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.thread.GroupThreads;

/**
 * Takes the backups of an application with several groups, each as a {@link Cut}, and
 * supplies this group's part of those that other processes take.
 */
public final class Cuts implements Backups.AllGroups {

	private final Partitioning partitioning;

	private final GroupSettings settings;

	private final Time time;

	private final PartExport export;

	public Cuts(Backups local, Partitioning partitioning, GroupSettings settings, Time time, GroupThreads threads) {
		this.partitioning = partitioning;
		this.settings = settings;
		this.time = time;
		this.export = new PartExport(local, time, threads);
		partitioning.answerFeatureQueriesWith((query, applied) -> PartQueries.answer(this.export, query, applied));
	}

	@Override
	public boolean areKnown() {
		return this.partitioning.topology().directory() != null;
	}

	@Override
	public Backups.Prepared prepare(CapturedState state, Runnable onProgress) {
		if (this.settings.isWitness()) {
			throw new BackupRefusedException("This member is a witness, which has no links to the other groups. "
					+ "Take and schedule the backups on full members");
		}
		GroupDirectory own = GroupDirectory.in(state.snapshot().get()::map);
		if (own == null || !own.complete() || !own.lists(this.settings.links().number(), state.groupId())) {
			throw new BackupBusyException("Not all groups have registered with group 0 yet");
		}
		return new Cut(this.partitioning.admin(), latestGroups(own), this.settings.requestTimeout(), this.time,
				onProgress)::take;
	}

	/**
	 * Ask group 0 for the list of groups, because the local copy may lag.
	 */
	private List<ShardEntry> latestGroups(GroupDirectory own) {
		try {
			GroupDirectory latest = Cut.await(this.partitioning.topology().describe(own.entry(0))).directory();
			return ((latest != null && latest.complete() && latest.firstId().equals(own.firstId())) ? latest : own)
				.groups();
		}
		catch (VrException ex) {
			throw new ReplicaUnavailableException(
					"A backup needs all groups, but group 0 does not answer: " + ex.getMessage());
		}
	}

	@Override
	public void close() {
		this.export.close();
	}

}
