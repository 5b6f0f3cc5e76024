package dev.viewstamped.internal.feature.lock;

import org.jspecify.annotations.Nullable;

/**
 * The group's reply to a lock request or a query about one: its outcome, and the fencing
 * token if the lock was granted.
 *
 * @param outcome what has become of it
 * @param fencingNumber the fencing token of the grant, 0 if there is none
 * @param grantedAt op-number of the grant; 0 if there is none, or if an earlier release
 * granted the lock
 */
record LockResponse(Outcome outcome, long fencingNumber, long grantedAt) {

	static LockResponse of(Outcome outcome) {
		return new LockResponse(outcome, 0, 0);
	}

	/**
	 * What a claim says of itself.
	 * @param claim the claim, {@code null} if there is none
	 */
	static LockResponse of(@Nullable LockRequest claim) {
		if (claim == null) {
			return of(Outcome.NONE);
		}
		return switch (claim.standing()) {
			case WAITING -> of(Outcome.WAITING);
			case ASKED -> new LockResponse(Outcome.WANTED, claim.fencingNumber(), claim.grantedAt());
			default -> new LockResponse(Outcome.GRANTED, claim.fencingNumber(), claim.grantedAt());
		};
	}

	/**
	 * Return the op-number of the grant. Earlier releases use it as the fencing token.
	 */
	long grantOpNumber() {
		return (this.grantedAt != 0) ? this.grantedAt : this.fencingNumber;
	}

	boolean isGranted() {
		return this.fencingNumber != 0;
	}

	boolean isWaiting() {
		return this.outcome == Outcome.WAITING || this.outcome == Outcome.ASKING;
	}

	/**
	 * What has become of a claim.
	 */
	enum Outcome {

		/** It has the lock. */
		GRANTED,

		/** It has the lock, and others want to know whether it is in use. */
		WANTED,

		/** It waits for a lock that is in use. */
		WAITING,

		/** It waits for a lock that may be kept without being used. */
		ASKING,

		/** Others have the lock, and it does not wait. */
		REFUSED,

		/** There is no such claim, or not any more. */
		NONE,

		/** It was made after a later one had been given up, and is to be made anew. */
		LATE,

		/** Its session has ended. */
		NO_SESSION

	}

}
