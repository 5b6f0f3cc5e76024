package dev.viewstamped.internal.feature.lock;

import org.jspecify.annotations.Nullable;

/**
 * The group's response to a lock request or to a query about one: the outcome, and the
 * fencing token if the lock was granted.
 *
 * @param outcome the outcome of the request
 * @param fencingToken the fencing token of the grant, or 0 if there is none
 * @param grantedAt the op-number of the grant, or 0 if there is none
 * @param worthCaching whether this process has held the lock so often in a row that it
 * should cache it
 */
record LockResponse(Outcome outcome, long fencingToken, long grantedAt, boolean worthCaching) {

	static LockResponse of(Outcome outcome) {
		return new LockResponse(outcome, 0, 0, false);
	}

	/**
	 * Create the response that describes a request's current state.
	 * @param request the request, or {@code null} if there is none
	 */
	static LockResponse of(@Nullable LockRequest request) {
		if (request == null) {
			return of(Outcome.NONE);
		}
		return switch (request.state()) {
			case WAITING -> of(Outcome.WAITING);
			case RECALLED -> new LockResponse(Outcome.WANTED, request.fencingToken(), request.grantedAt(), false);
			default -> new LockResponse(Outcome.GRANTED, request.fencingToken(), request.grantedAt(), false);
		};
	}

	LockResponse withWorthCaching(boolean worth) {
		return new LockResponse(this.outcome, this.fencingToken, this.grantedAt, worth);
	}

	boolean isGranted() {
		return this.fencingToken != 0;
	}

	boolean isWaiting() {
		return this.outcome == Outcome.WAITING || this.outcome == Outcome.RECALLING;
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
		RECALLING,

		/** Another request holds the lock, and this one does not wait. */
		REFUSED,

		/** The request does not exist, or no longer exists. */
		NONE,

		/**
		 * The request arrived after its process had withdrawn it or a later request. It
		 * must be repeated with a new ID.
		 */
		LATE,

		/**
		 * Grants are paused after a forced recovery. The request must be repeated.
		 */
		PAUSED,

		/** The request's session has ended. */
		NO_SESSION

	}

}
