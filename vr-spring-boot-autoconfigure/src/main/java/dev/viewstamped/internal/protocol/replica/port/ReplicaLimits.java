package dev.viewstamped.internal.protocol.replica.port;

/**
 * Limits of a replica: of requests, batches, sessions and results.
 *
 * @param maxRequestsInFlight uncommitted entries that a primary takes before it is busy
 * @param maxBatch entries in one Prepare
 * @param maxBatchBytes payload bytes in one Prepare or NewState, if it has more than one
 * entry
 * @param clientWindow requests in flight per session
 * @param maxSessions sessions in the client table
 * @param maxReplyBytes bytes of results that the client table keeps
 * @param minSessionIdleNanos replicated time for which a session must have been idle
 * before another client may take its place
 * @param maxCommandBytes size of the largest command
 * @param commandTimeoutNanos how long a command may run on another thread
 * @param stateQuotaBytes the largest state that this replica can hold
 */
public record ReplicaLimits(int maxRequestsInFlight, int maxBatch, int maxBatchBytes, int clientWindow, int maxSessions,
		long maxReplyBytes, long minSessionIdleNanos, int maxCommandBytes, long commandTimeoutNanos,
		long stateQuotaBytes) {

	/**
	 * Create limits without a state quota.
	 */
	public ReplicaLimits(int maxRequestsInFlight, int maxBatch, int maxBatchBytes, int clientWindow, int maxSessions,
			long maxReplyBytes, long minSessionIdleNanos, int maxCommandBytes, long commandTimeoutNanos) {
		this(maxRequestsInFlight, maxBatch, maxBatchBytes, clientWindow, maxSessions, maxReplyBytes,
				minSessionIdleNanos, maxCommandBytes, commandTimeoutNanos, Long.MAX_VALUE);
	}

	/**
	 * Return these limits with a state quota.
	 * @param bytes the largest state that this replica can hold
	 * @return the limits
	 */
	public ReplicaLimits withStateQuota(long bytes) {
		return new ReplicaLimits(this.maxRequestsInFlight, this.maxBatch, this.maxBatchBytes, this.clientWindow,
				this.maxSessions, this.maxReplyBytes, this.minSessionIdleNanos, this.maxCommandBytes,
				this.commandTimeoutNanos, bytes);
	}

}
