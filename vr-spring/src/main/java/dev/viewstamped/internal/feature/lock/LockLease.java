package dev.viewstamped.internal.feature.lock;

/**
 * Replicated record of the lease on all locks of a process, or on a single lock. It
 * stores no expiry time, because {@link LeaseWatch} decides when it expires.
 *
 * @param holder the holder that operators see
 * @param millis the length of the lease
 * @param renewed the op-number of the latest renewal
 * @param lateUpTo the highest sequence number that the session withdrew before the group
 * had seen its request. New requests up to that number are rejected
 * @param ended whether the lease has expired and its requests are being removed
 */
record LockLease(String holder, long millis, long renewed, long lateUpTo, boolean ended) {

	LockLease withLateUpTo(long requestNumber) {
		return new LockLease(this.holder, this.millis, this.renewed, Math.max(this.lateUpTo, requestNumber),
				this.ended);
	}

	LockLease end() {
		return new LockLease(this.holder, this.millis, this.renewed, this.lateUpTo, true);
	}

}
