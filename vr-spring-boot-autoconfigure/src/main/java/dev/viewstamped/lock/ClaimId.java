package dev.viewstamped.lock;

import java.util.UUID;

/**
 * Client-assigned id of a lock request (a claim): session id and sequence number. Claim 0
 * stands for the session itself.
 *
 * @param session the process's session
 * @param number counts the claims of the session from 1
 */
record ClaimId(UUID session, long number) {

	static ClaimId ofSession(UUID session) {
		return new ClaimId(session, 0);
	}

	ClaimId next() {
		return new ClaimId(this.session, this.number + 1);
	}

}
