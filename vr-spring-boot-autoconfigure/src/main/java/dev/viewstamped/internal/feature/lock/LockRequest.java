package dev.viewstamped.internal.feature.lock;

/**
 * Replicated record of a lock request (a claim), granted or waiting: its owner, state and
 * position in the lock's queue.
 *
 * @param lock the lock's name
 * @param owner who has made it, for operators
 * @param place its place in the queue: op-number of the request
 * @param leaseMillis length of its own lease, 0 if it lasts as long as its session
 * @param standing what it has of the lock
 * @param fencingNumber the fencing token of the grant, 0 until then
 * @param sinceMillis when it was granted, or else asked for, in milliseconds of the Unix
 * epoch
 * @param renewals number of the latest renewal of its own lease
 * @param grantedAt op-number of the grant; 0 until then, and if an earlier release
 * granted the lock
 */
record LockRequest(String lock, String owner, long place, long leaseMillis, RequestState standing, long fencingNumber,
		long sinceMillis, long renewals, long grantedAt) {

	LockRequest granted(RequestState as, long token, long opNumber, long millis) {
		return new LockRequest(this.lock, this.owner, this.place, this.leaseMillis, as, token, millis, this.renewals,
				opNumber);
	}

	LockRequest with(RequestState other) {
		return renewed(this.renewals, this.leaseMillis, other);
	}

	LockRequest renewed(long number, long otherLeaseMillis, RequestState other) {
		return new LockRequest(this.lock, this.owner, this.place, otherLeaseMillis, other, this.fencingNumber,
				this.sinceMillis, number, this.grantedAt);
	}

	/**
	 * Whether it has a lease of its own that runs.
	 */
	boolean outlastsSession() {
		return this.leaseMillis > 0 && (this.standing == RequestState.USED || this.standing == RequestState.LEAVING);
	}

	/**
	 * Whether its process may have the lock without using it.
	 */
	boolean maybeUnused() {
		return this.standing == RequestState.KEPT || this.standing == RequestState.ASKED;
	}

}
