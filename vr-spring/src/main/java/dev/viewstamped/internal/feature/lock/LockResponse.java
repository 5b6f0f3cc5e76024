package dev.viewstamped.internal.feature.lock;

import org.jspecify.annotations.Nullable;

/**
 * The group's response to a lock request or to a query about one: the outcome, and the
 * fencing token if the lock was granted.
 *
 * @param outcome the outcome of the request
 * @param fencingNumber the fencing token of the grant, or 0 if there is none. The
 * component keeps this name because it is part of the serialized JSON
 * @param grantedAt the op-number of the grant, or 0 if there is none or an earlier
 * release granted the lock
 */
record LockResponse(Outcome outcome, long fencingNumber, long grantedAt) {

	static LockResponse of(Outcome outcome) {
		return new LockResponse(outcome, 0, 0);
	}

	/**
	 * Create the response that describes a request's current state.
	 * @param request the request, or {@code null} if there is none
	 */
	static LockResponse of(@Nullable LockRequest request) {
		if (request == null) {
			return of(Outcome.NONE);
		}
		return switch (request.standing()) {
			case WAITING -> of(Outcome.WAITING);
			case ASKED -> new LockResponse(Outcome.WANTED, request.fencingNumber(), request.grantedAt());
			default -> new LockResponse(Outcome.GRANTED, request.fencingNumber(), request.grantedAt());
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
	 * The outcome of a lock request.
	 */
	enum Outcome {

		/** The request holds the lock. */
		GRANTED,

		/**
		 * The request holds the lock, and its process must report whether the lock is in
		 * use, because another request wants it.
		 */
		WANTED,

		/** The request is waiting for a lock that is in use. */
		WAITING,

		/** The request is waiting for a lock that its holder may only be caching. */
		ASKING,

		/** Another request holds the lock, and this one does not wait. */
		REFUSED,

		/** The request does not exist, or no longer exists. */
		NONE,

		/** The request arrived after a later one was withdrawn, and must be repeated. */
		LATE,

		/** The request's session has ended. */
		NO_SESSION

	}

}
