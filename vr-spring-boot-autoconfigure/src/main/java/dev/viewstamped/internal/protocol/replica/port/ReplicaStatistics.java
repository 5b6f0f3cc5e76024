package dev.viewstamped.internal.protocol.replica.port;

import dev.viewstamped.internal.protocol.state.StateQuota;
import org.jspecify.annotations.Nullable;

/**
 * Statistics of a replica since it was created.
 *
 * @param viewChanges how many views it has entered
 * @param pendingRequests log entries that are not committed yet
 * @param sessions open client sessions
 * @param firstOpNumber op-number of the first log entry that it keeps, or will keep
 * @param logBytes memory that the log takes
 * @param checkpoints its checkpoints
 * @param transfer the checkpoint that it fetches from the others, if any
 * @param transferredPages pages, or parts of large ones, that came from the others
 * @param transferredBytes bytes of them
 * @param clockCorrectionNanos what has to be added to its wall clock to get the time of
 * the group
 * @param quota the size of the applied state, and its quota
 */
public record ReplicaStatistics(long viewChanges, long pendingRequests, int sessions, long firstOpNumber, long logBytes,
		CheckpointReport checkpoints, @Nullable TransferReport transfer, long transferredPages, long transferredBytes,
		long clockCorrectionNanos, StateQuota quota) {

	/**
	 * Those of a replica that has done nothing yet.
	 */
	public static final ReplicaStatistics NONE = new ReplicaStatistics(0, 0, 0, 1, 0, CheckpointReport.NONE, null, 0, 0,
			0, StateQuota.NONE);

	/**
	 * These figures once nothing is under way any more.
	 * @return the same without pending requests and transfer
	 */
	public ReplicaStatistics atRest() {
		return new ReplicaStatistics(this.viewChanges, 0, this.sessions, this.firstOpNumber, this.logBytes,
				this.checkpoints, null, this.transferredPages, this.transferredBytes, this.clockCorrectionNanos,
				this.quota);
	}

}
