package dev.viewstamped.internal.protocol.replica.read;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Refused.Reason;

/**
 * A read queued at a replica until the state is fresh enough for its consistency level.
 * One of the last three methods is called, once; {@link #answer} may put it back into the
 * queue.
 */
interface PendingRead {

	Consistency consistency();

	/**
	 * Op-number that whoever reads has seen; 0 for none.
	 */
	long afterOpNumber();

	/**
	 * Whether it waits as long as the view lasts. Others are left to the primary after a
	 * few heartbeats.
	 */
	boolean isPatient();

	/**
	 * Whether the answer goes to an origin.
	 */
	boolean isFrom(long origin);

	/**
	 * Say that the answer will come, so that nobody asks again.
	 */
	void giveSign();

	/**
	 * Answer from the state as it is now.
	 */
	void answer();

	/**
	 * This replica does not have such a state soon.
	 */
	void leaveToPrimary();

	/**
	 * There will be no answer.
	 */
	void refuse(Reason reason);

}
