package dev.viewstamped.internal.feature.lock;

import java.time.Instant;

/**
 * Replicated record of a granted or waiting lock request: its owner, its state and its
 * position in the lock's queue.
 *
 * @param lock the name of the lock
 * @param owner the requester that operators see
 * @param queuePosition the position in the queue, which is the op-number of the request
 * @param leaseMillis the time from the grant to the end of the explicit lease, with its
 * renewals, or 0 if the lock lasts as long as the session
 * @param state the state of the request
 * @param fencingToken the fencing token of the grant, or 0 if the lock has not been
 * granted
 * @param sinceMillis when the lock was granted, or else requested, in milliseconds since
 * the Unix epoch
 * @param renewals the sequence number of the latest renewal of the explicit lease
 * @param grantedAt the op-number of the grant, or 0 if the lock has not been granted
 */
record LockRequest(String lock, String owner, long queuePosition, long leaseMillis, RequestState state,
		long fencingToken, long sinceMillis, long renewals, long grantedAt) {

	LockRequest granted(RequestState newState, long token, long opNumber, long millis) {
		return new LockRequest(this.lock, this.owner, this.queuePosition, this.leaseMillis, newState, token, millis,
				this.renewals, opNumber);
	}

	LockRequest with(RequestState newState) {
		return renewed(this.renewals, this.leaseMillis, newState);
	}

	LockRequest renewed(long number, long newLeaseMillis, RequestState newState) {
		return new LockRequest(this.lock, this.owner, this.queuePosition, newLeaseMillis, newState, this.fencingToken,
				this.sinceMillis, number, this.grantedAt);
	}

	Instant leaseEnd() {
		return Instant.ofEpochMilli(this.sinceMillis + this.leaseMillis);
	}

	/**
	 * Return whether the request has an active explicit lease.
	 */
	boolean outlastsSession() {
		return this.leaseMillis > 0 && (this.state == RequestState.HELD || this.state == RequestState.LEAVING);
	}

	/**
	 * Return whether the process may be caching the lock without using it.
	 */
	boolean maybeUnused() {
		return this.state == RequestState.CACHED || this.state == RequestState.RECALLED;
	}

}
