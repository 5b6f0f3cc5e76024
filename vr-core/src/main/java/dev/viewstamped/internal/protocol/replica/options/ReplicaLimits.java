package dev.viewstamped.internal.protocol.replica.options;

import java.util.Optional;
import java.util.function.LongFunction;

import dev.viewstamped.internal.protocol.model.QuotaSource;

/**
 * A replica's limits on requests, batches, sessions and results.
 *
 * @param maxRequestsInFlight the number of uncommitted entries at which the primary holds
 * commands back
 * @param maxBatch the maximum number of entries in one Prepare
 * @param maxBatchBytes the maximum payload size of a Prepare or NewState that has more
 * than one entry
 * @param clientWindow the maximum number of in-flight requests per session
 * @param maxSessions the maximum number of sessions in the client table
 * @param maxReplyBytes the maximum size of the results that the client table retains
 * @param minSessionIdleNanos the replicated time for which a session must be idle before
 * it can be evicted for another client
 * @param maxCommandBytes the maximum size of a command
 * @param commandTimeoutNanos how long a command may run on another thread
 * @param stateQuotaBytes the maximum size of the state that this replica can hold
 * @param quotaReason what determines that size
 * @param heapRefusal returns why the heap cannot load a checkpoint of a given size, if so
 */
public record ReplicaLimits(int maxRequestsInFlight, int maxBatch, int maxBatchBytes, int clientWindow, int maxSessions,
		long maxReplyBytes, long minSessionIdleNanos, int maxCommandBytes, long commandTimeoutNanos,
		long stateQuotaBytes, QuotaSource.Reason quotaReason, LongFunction<Optional<String>> heapRefusal) {

	public ReplicaLimits(int maxRequestsInFlight, int maxBatch, int maxBatchBytes, int clientWindow, int maxSessions,
			long maxReplyBytes, long minSessionIdleNanos, int maxCommandBytes, long commandTimeoutNanos) {
		this(maxRequestsInFlight, maxBatch, maxBatchBytes, clientWindow, maxSessions, maxReplyBytes,
				minSessionIdleNanos, maxCommandBytes, commandTimeoutNanos, Long.MAX_VALUE, QuotaSource.Reason.SETTING,
				(_) -> Optional.empty());
	}

}
