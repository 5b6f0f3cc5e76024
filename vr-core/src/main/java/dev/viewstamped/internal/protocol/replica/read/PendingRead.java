package dev.viewstamped.internal.protocol.replica.read;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Refused.Reason;

/**
 * A read that is queued at a replica until the state is fresh enough for its consistency
 * level. It leaves the queue through exactly one call of {@link #answer},
 * {@link #forwardToPrimary} or {@link #refuse}.
 */
interface PendingRead {

	Consistency consistency();

	/**
	 * Return the latest op-number that the reader has seen, or 0 for none.
	 */
	long afterOpNumber();

	/**
	 * Return whether this read waits for as long as the view lasts. Other reads are
	 * forwarded to the primary after a few heartbeats.
	 */
	boolean waitsIndefinitely();

	boolean isFrom(long origin);

	/**
	 * Notify the client that the read is in progress, so that it does not retry.
	 * @param silenceNanos how much longer than usual the next message may take
	 */
	void sendKeepAlive(long silenceNanos);

	void answer();

	/**
	 * Leave the read to the primary, because this replica will not have a fresh enough
	 * state soon.
	 */
	void forwardToPrimary();

	void refuse(Reason reason);

}
