package dev.viewstamped.internal.protocol.replica.report;

import java.util.List;

import dev.viewstamped.internal.protocol.state.StateQuota;
import org.jspecify.annotations.Nullable;

/**
 * Statistics of a replica since it was created.
 *
 * @param viewChanges the number of views that the replica has entered
 * @param pendingRequests the number of uncommitted log entries
 * @param sessions the number of open client sessions
 * @param firstOpNumber the op-number of the first retained log entry, or of the next
 * entry if the log is empty
 * @param logBytes the memory that the log uses
 * @param checkpoints the checkpoint statistics
 * @param transfer the checkpoint transfer in progress, if any
 * @param transferredPages the number of pages, or parts of large pages, received from
 * other replicas
 * @param transferredBytes the total size of those pages
 * @param clock the clocks of the group
 * @param quota the size of the applied state, and its quota
 * @param queue the requests that wait at this replica
 * @param latestViewChanges the latest completed view changes, oldest first
 * @param lastWriteNanos the replicated time of the last command in the log, or 0 if there
 * was none
 */
public record ReplicaStatistics(long viewChanges, long pendingRequests, int sessions, long firstOpNumber, long logBytes,
		CheckpointReport checkpoints, @Nullable TransferReport transfer, long transferredPages, long transferredBytes,
		ClockReport clock, StateQuota quota, QueueReport queue, List<ViewChangeReport> latestViewChanges,
		long lastWriteNanos) {

	public static final ReplicaStatistics NONE = new ReplicaStatistics(0, 0, 0, 1, 0, CheckpointReport.NONE, null, 0, 0,
			ClockReport.NONE, StateQuota.NONE, QueueReport.NONE, List.of(), 0);

	/**
	 * Return a copy of these statistics with no work in progress.
	 */
	public ReplicaStatistics asIdle() {
		return new ReplicaStatistics(this.viewChanges, 0, this.sessions, this.firstOpNumber, this.logBytes,
				this.checkpoints, null, this.transferredPages, this.transferredBytes, this.clock, this.quota,
				new QueueReport(0, 0, this.queue.refusals(), null, this.queue.heldNanos()), this.latestViewChanges,
				this.lastWriteNanos);
	}

}
