package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.node.RepairResult;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.status.TimelineEvent;

/**
 * Management interface of this application's replica or client, which provides its status
 * and accepts operator commands. Implementations must be thread-safe.
 */
public interface VrNode {

	/**
	 * Return a recent status snapshot of this node, whose counters may be a second old.
	 * Never blocks.
	 */
	NodeReport report();

	/**
	 * Have a new snapshot built. Blocks briefly, and returns the recent one if the event
	 * loop is busy.
	 */
	default NodeReport currentReport() {
		return report();
	}

	/**
	 * Return the latest events in the life of the local replica. Never blocks.
	 * @return the events, newest first; none in client mode
	 */
	default List<TimelineEvent> timeline() {
		return List.of();
	}

	/**
	 * Add an event to the {@link #timeline()}, unless this is a client.
	 */
	default void addToTimeline(TimelineEvent.Type type, String message) {
	}

	/**
	 * Return what an operator should know about the storage directory. This reads the
	 * directory only while it has data that was set aside.
	 */
	default StorageWarnings storageWarnings() {
		return StorageWarnings.NONE;
	}

	/**
	 * Repair a replica whose state is not that of the running group. It gives up its
	 * state, and fetches that of the other members. In durable mode, this blocks for some
	 * seconds while it looks for a group with a quorum, and sets the old data aside.
	 * @return the result, which indicates whether the repair has started
	 */
	default RepairResult repair() {
		return new RepairResult(false, "This application has no replica to repair");
	}

	/**
	 * Continue as a new group with the local replica's state and log. Never blocks.
	 * @param gone the members that an operator has confirmed to be gone
	 * @return a future for the outcome. It may complete before the new group is durable,
	 * which is the case once the replica's report has the same outcome in
	 * {@link dev.viewstamped.internal.protocol.replica.report.ReplicaReport#recovered()}
	 */
	default CompletableFuture<ForcedRecoveryOutcome> forceRecovery(Set<Integer> gone) {
		return CompletableFuture
			.completedFuture(new ForcedRecoveryOutcome.Refused(ForcedRecoveryOutcome.Reason.NOT_RUNNING));
	}

	/**
	 * Send an operator command to the primary. Can be called on any node, and never
	 * blocks.
	 * @param command the command
	 * @param expectedEpoch the epoch that a reconfiguration is expected to end; ignored
	 * by other commands
	 * @param members the member addresses of the new configuration; empty for other
	 * commands
	 * @param replicationQuorumMax see {@link OperatorRequest#replicationQuorumMax()}
	 * @param timeout the maximum time to wait for a reply
	 * @return a future for the reply. It fails with
	 * {@link dev.viewstamped.ReplicaUnavailableException} if no primary responds in time.
	 * The change may still be in progress in that case, which
	 * {@link OperatorCommand#REPORT} reveals
	 */
	default CompletableFuture<OperatorReply> operate(OperatorCommand command, long expectedEpoch, List<String> members,
			int replicationQuorumMax, Duration timeout) {
		return CompletableFuture.failedFuture(new ReplicaUnavailableException("This application has no replica"));
	}

	/**
	 * Send an operator command without changing the maximum replication quorum.
	 * @see #operate(OperatorCommand, long, List, int, Duration)
	 */
	default CompletableFuture<OperatorReply> operate(OperatorCommand command, long expectedEpoch, List<String> members,
			Duration timeout) {
		return operate(command, expectedEpoch, members, OperatorRequest.INHERIT, timeout);
	}

}
