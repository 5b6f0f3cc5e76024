package dev.viewstamped.internal.protocol.state;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.Versions;

/**
 * The header of a {@link BackupFile}, which can be read without the state.
 *
 * @param group the name of the group
 * @param groupId the ID of the group
 * @param viewstamp the viewstamp of the last entry that the backup includes
 * @param timestampNanos the replicated time of that entry, in nanoseconds of the Unix
 * epoch
 * @param versions the versions that the group had agreed on at that entry
 * @param takenAt when the backup was taken, by the clock of the replica that took it. In
 * an idle group this is much later than the replicated time
 * @param digest the digest of the checkpoint
 * @param checkpointBytes the length of the checkpoint in the file, or of all parts
 * @param parts the number of groups whose backups the file combines, or 0 if it holds a
 * checkpoint itself. The fields that describe a state are then those of group 0
 */
public record BackupHeader(String group, UUID groupId, Viewstamp viewstamp, long timestampNanos, Versions versions,
		Instant takenAt, Digest digest, long checkpointBytes, int parts) {

	/**
	 * Create the header of a file that combines the backups of all groups.
	 * @param parts the header of each group's backup, in the order of their numbers
	 * @param takenAt the current time
	 */
	public static BackupHeader combining(List<BackupHeader> parts, Instant takenAt) {
		BackupHeader first = parts.getFirst();
		return new BackupHeader(first.group, first.groupId, first.viewstamp, first.timestampNanos, first.versions,
				Instant.ofEpochMilli(takenAt.toEpochMilli()), first.digest,
				parts.stream().mapToLong(BackupFile::sizeBytes).sum(), parts.size());
	}

	/**
	 * Return the number of groups whose state the file holds, which is at least 1.
	 */
	public int groups() {
		return Math.max(1, this.parts);
	}

	/**
	 * Return the op-number of the last entry that the backup includes.
	 */
	public long opNumber() {
		return this.viewstamp.opNumber();
	}

}
