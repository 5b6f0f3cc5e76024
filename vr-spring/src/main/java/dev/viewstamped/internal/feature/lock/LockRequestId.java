package dev.viewstamped.internal.feature.lock;

import java.util.UUID;

/**
 * Client-assigned ID of a lock request, consisting of a session ID and a sequence number.
 * Sequence number 0 denotes the session itself.
 *
 * @param session the ID of the process's lock session
 * @param number the sequence number of the request within the session, starting at 1
 */
record LockRequestId(UUID session, long number) {

	static LockRequestId ofSession(UUID session) {
		return new LockRequestId(session, 0);
	}

	LockRequestId next() {
		return new LockRequestId(this.session, this.number + 1);
	}

}
