package dev.viewstamped.internal.protocol.client;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Client-side state of an unanswered read-only query. It may be sent any number of times.
 */
final class PendingQuery extends PendingOperation<QueryReply> {

	private final Registration registration;

	private final byte[] payload;

	private final Consistency consistency;

	private final long afterOpNumber;

	private int refusals;

	private int busyRefusals;

	private @Nullable Reason lastRefusal;

	PendingQuery(Registration registration, byte[] payload, Consistency consistency, long afterOpNumber,
			long timeoutNanos, long now, Completion<QueryReply> completion) {
		super(timeoutNanos, now, completion);
		this.registration = registration;
		this.payload = payload;
		this.consistency = consistency;
		this.afterOpNumber = afterOpNumber;
	}

	Consistency consistency() {
		return this.consistency;
	}

	@Override
	QueryRequest message(long now) {
		return new QueryRequest(this.registration.client(), number(), this.consistency, this.afterOpNumber,
				remainingMillis(now), this.payload);
	}

	/**
	 * Return whether the query must go to the primary, which needs a quorum to confirm
	 * its leadership.
	 * @return {@code false} if any replica may serve the query
	 */
	boolean isForPrimary() {
		return this.consistency == Consistency.LINEARIZABLE || this.consistency == Consistency.LEASE;
	}

	/**
	 * Record that the query was refused.
	 * @return the number of earlier refusals
	 */
	int refused(Reason reason) {
		this.lastRefusal = reason;
		if (reason == Reason.BUSY) {
			this.busyRefusals++;
		}
		return this.refusals++;
	}

	int busyRefusals() {
		return this.busyRefusals;
	}

	@Override
	int nextTarget(Routing routing) {
		if (isForPrimary()) {
			return super.nextTarget(routing);
		}
		return (target() < 0) ? routing.any() : routing.anyAfter(target());
	}

	@Override
	ReplicaUnavailableException toException(String cause, long now) {
		String waited = cause + " after " + waitedMillis(now) + " ms without a result for the " + this.consistency
				+ " query. ";
		if (attempts() == 0) {
			return new ReplicaUnavailableException(waited + "No replica was connected");
		}
		String last = (this.lastRefusal == null)
				? "No replica responded. If the group is available, the query is too slow for its timeout"
				: (this.lastRefusal == Reason.BUSY) ? "The last replica to respond was busy"
						: "The last replica to respond did not know a primary or could not serve the query";
		return new ReplicaUnavailableException(waited + "The query was sent " + attempts() + " time(s). " + last
				+ ((this.afterOpNumber > 0) ? ". The read token requires op-number " + this.afterOpNumber
						+ ", which the group may not have reached" : ""));
	}

}
