package dev.viewstamped.internal.protocol.replica.port;

import java.time.Instant;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;

/**
 * The applied state of a replica, captured on its event loop for a checkpoint or a
 * backup. Later entries do not affect it, and any thread may use it.
 *
 * @param groupId the ID of the group
 * @param viewstamp the viewstamp of the last applied entry
 * @param timestampNanos the replicated time of that entry
 * @param versions the versions that the group had agreed on at that entry
 * @param snapshot supplies the application's state together with the protocol's own, such
 * as the client table and the membership
 */
public record CapturedState(UUID groupId, Viewstamp viewstamp, long timestampNanos, Versions versions,
		Supplier<Snapshot> snapshot) {

	/**
	 * Build the checkpoint. This is slow, so do not call it on an event loop.
	 */
	public Checkpoint toCheckpoint() {
		return Checkpoint.take(this.viewstamp, this.snapshot.get());
	}

	/**
	 * Build the backup, without the logins. This is slow, so do not call it on an event
	 * loop.
	 * @param group the name of the group
	 * @param takenAt the current time
	 * @param onPage receives the length of each page that had to be encoded, and may
	 * block or throw
	 */
	public BackupFile toBackup(String group, Instant takenAt, StateLayout layout, IntConsumer onPage) {
		return BackupFile.of(group, this.groupId, this.timestampNanos, this.versions, takenAt,
				Checkpoint.take(this.viewstamp, this.snapshot.get().withoutMaps(layout::grantsAccess), onPage));
	}

}
