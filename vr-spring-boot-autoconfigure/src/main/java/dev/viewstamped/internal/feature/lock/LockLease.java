package dev.viewstamped.internal.feature.lock;

/**
 * Replicated record of the lease on all locks of a process, or on a single lock. It has
 * no time at which it ends: {@link LeaseWatch} decides that.
 *
 * @param holder who has it, for operators
 * @param millis its length
 * @param renewed op-number of the latest renewal
 * @param lateUpTo claims of the session up to this number come too late, if they are not
 * known yet
 * @param ended whether it has ended, and the claims that it was for are being removed
 */
record LockLease(String holder, long millis, long renewed, long lateUpTo, boolean ended) {

	LockLease late(long claim) {
		return new LockLease(this.holder, this.millis, this.renewed, Math.max(this.lateUpTo, claim), this.ended);
	}

	LockLease end() {
		return new LockLease(this.holder, this.millis, this.renewed, this.lateUpTo, true);
	}

}
