package dev.viewstamped.internal.protocol.client;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Client-side state of an unanswered administrative request to the primary, such as a
 * reconfiguration (VR Revisited §7.1). It needs no session: a reconfiguration is fenced
 * by its expected epoch, so it can be retried until a primary responds.
 */
final class PendingOperatorRequest extends PendingOperation<OperatorReply> {

	private final UUID client;

	private final OperatorCommand command;

	private final long expectedEpoch;

	private final List<String> members;

	private final int replicationQuorumMax;

	private @Nullable String lastRefusal;

	PendingOperatorRequest(UUID client, OperatorCommand command, long expectedEpoch, List<String> members,
			int replicationQuorumMax, long timeoutNanos, long now, Completion<OperatorReply> completion) {
		super(timeoutNanos, now, completion);
		this.client = client;
		this.command = command;
		this.expectedEpoch = expectedEpoch;
		this.members = members;
		this.replicationQuorumMax = replicationQuorumMax;
	}

	@Override
	OperatorRequest message(long now) {
		return new OperatorRequest(this.client, number(), this.command, this.expectedEpoch, this.members,
				this.replicationQuorumMax);
	}

	/**
	 * Retry a leadership transfer only if it definitely did not happen, since a duplicate
	 * would also make the next primary step down.
	 */
	@Override
	boolean isRetryDue(long now) {
		return super.isRetryDue(now) && (this.command != OperatorCommand.TRANSFER_LEADERSHIP || !isOutstanding());
	}

	/**
	 * Record that a replica refused the request because it knows no primary.
	 * @param reason the replica's message
	 * @param retryAtNanos the time at which to retry
	 */
	void refused(String reason, long retryAtNanos) {
		this.lastRefusal = reason;
		onLatestRefused(Reason.NO_PRIMARY, retryAtNanos);
	}

	@Override
	ReplicaUnavailableException toException(String reason, long now) {
		String waited = reason + " after " + waitedMillis(now) + " ms without a response from a primary to the "
				+ this.command + " request. ";
		if (attempts() == 0) {
			return new ReplicaUnavailableException(waited + "No replica was connected, so nothing was changed");
		}
		String last = (this.lastRefusal != null) ? ". The last response was: " + this.lastRefusal : "";
		String caveat = (this.command != OperatorCommand.REPORT)
				? ". It may still be in progress, so check the group's status before you retry" : "";
		return new ReplicaUnavailableException(
				waited + "The request was sent " + attempts() + " time(s)" + caveat + last);
	}

}
