package dev.viewstamped.internal.protocol.replica;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.checkpoint.SurvivingState;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.replica.report.GroupFacts;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;

/**
 * The state and the whole log of a replica that has stopped, from which a backup can be
 * built. Entries that the replica did not know to be committed count too, because they
 * may have been acknowledged.
 */
public final class WholeLog {

	private final SurvivingState state;

	WholeLog(SurvivingState state) {
		this.state = state;
	}

	/**
	 * Return the log of a disk, or nothing for that of a witness without state.
	 */
	public static Optional<WholeLog> of(StoredState stored) {
		return Optional.ofNullable(SurvivingState.of(stored)).map(WholeLog::new);
	}

	/**
	 * Return the replicated time of the last entry.
	 */
	public Instant time() {
		return Instant.ofEpochSecond(0, this.state.timestampNanos());
	}

	/** Return the membership after the last entry. */
	public Membership lastMembership() {
		return this.state.lastMembership();
	}

	public long lastOpNumber() {
		return this.state.last().opNumber();
	}

	/**
	 * Build the backup, without the logins. This is slow. Equal logs give equal digests.
	 * @return the backup, or nothing if the state is divided among several groups
	 */
	public Optional<BackupFile> toBackup(String group, Instant takenAt, StateLayout layout) {
		Snapshot maps = this.state.applyLog();
		if (!layout.isSelfContained(maps)) {
			return Optional.empty();
		}
		Versions versions = this.state.lastMembership().versions();
		// A restore takes only the versions from the membership
		Membership placeholder = Membership.first(new Configuration(0, List.of(new Member(0, ""))))
			.withVersions(versions);
		return Optional.of(BackupFile.of(group, this.state.groupId(), this.state.timestampNanos(), versions, takenAt,
				this.state.checkpoint(maps.without(layout::grantsAccess), placeholder, this.state.last())));
	}

	/**
	 * Describe what a disk holds. Its size is unknown until its log has been applied.
	 */
	public static GroupFacts factsOf(StoredState stored) {
		Checkpoint checkpoint = stored.checkpoint();
		long lastWriteNanos = (checkpoint != null) ? Checkpoints.section(checkpoint).lastWriteNanos() : 0;
		for (Entry entry : stored.entries()) {
			if (entry.operation() == Operation.COMMAND) {
				lastWriteNanos = entry.timestampNanos();
			}
		}
		return new GroupFacts(stored.persistentState().groupId(), lastWriteNanos, 0);
	}

}
