package dev.viewstamped.internal.feature.lock;

import java.util.UUID;

/**
 * Client-assigned id of a lock request (a claim): session id and sequence number. Claim 0
 * stands for the session itself.
 *
 * @param session the process's session
 * @param number counts the claims of the session from 1
 */
record LockRequestId(UUID session, long number) {

	static LockRequestId ofSession(UUID session) {
		return new LockRequestId(session, 0);
	}

	LockRequestId next() {
		return new LockRequestId(this.session, this.number + 1);
	}

}
