package dev.viewstamped.internal.feature.lock;

/**
 * Replicated record of a granted or waiting lock request: its owner, its state and its
 * position in the lock's queue. The record is stored as JSON, so its component names must
 * not change.
 *
 * @param lock the name of the lock
 * @param owner the requester that operators see
 * @param place the queue position, which is the op-number of the request
 * @param leaseMillis the length of the explicit lease, or 0 if the lock lasts as long as
 * the session
 * @param standing the state of the request
 * @param fencingNumber the fencing token of the grant, or 0 if the lock has not been
 * granted. This is the name under which the token is stored
 * @param sinceMillis when the lock was granted, or else requested, in milliseconds since
 * the Unix epoch
 * @param renewals the sequence number of the latest renewal of the explicit lease
 * @param grantedAt the op-number of the grant, or 0 if the lock has not been granted or
 * an earlier release granted it
 */
record LockRequest(String lock, String owner, long place, long leaseMillis, RequestState standing, long fencingNumber,
		long sinceMillis, long renewals, long grantedAt) {

	LockRequest granted(RequestState state, long token, long opNumber, long millis) {
		return new LockRequest(this.lock, this.owner, this.place, this.leaseMillis, state, token, millis, this.renewals,
				opNumber);
	}

	LockRequest with(RequestState newState) {
		return renewed(this.renewals, this.leaseMillis, newState);
	}

	LockRequest renewed(long number, long newLeaseMillis, RequestState newState) {
		return new LockRequest(this.lock, this.owner, this.place, newLeaseMillis, newState, this.fencingNumber,
				this.sinceMillis, number, this.grantedAt);
	}

	/**
	 * Return whether the request has an active explicit lease.
	 */
	boolean outlastsSession() {
		return this.leaseMillis > 0 && (this.standing == RequestState.USED || this.standing == RequestState.LEAVING);
	}

	/**
	 * Return whether the process may be caching the lock without using it.
	 */
	boolean maybeUnused() {
		return this.standing == RequestState.KEPT || this.standing == RequestState.ASKED;
	}

}
