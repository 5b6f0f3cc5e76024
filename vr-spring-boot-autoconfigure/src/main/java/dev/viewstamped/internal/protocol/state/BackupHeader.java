package dev.viewstamped.internal.protocol.state;

import java.time.Instant;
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
 * @param checkpointBytes the length of the checkpoint in the file
 */
public record BackupHeader(String group, UUID groupId, Viewstamp viewstamp, long timestampNanos, Versions versions,
		Instant takenAt, Digest digest, long checkpointBytes) {

	/**
	 * Return the op-number of the last entry that the backup includes.
	 * @return the op-number
	 */
	public long opNumber() {
		return this.viewstamp.opNumber();
	}

}
