package dev.viewstamped.internal.feature.session;

import dev.viewstamped.VrException;
import dev.viewstamped.internal.spi.web.Problem;

import org.springframework.http.HttpStatus;

/**
 * Chooses the problem detail for a request whose session could not be loaded or saved.
 */
final class SessionProblem {

	private SessionProblem() {
	}

	/**
	 * Return the problem for a failure of the session, or of another part of a login,
	 * such as a one-time token.
	 * @param writeFailed whether the session was being saved
	 * @param applicationReached whether the application may have processed the request
	 */
	static Problem of(VrException failure, boolean writeFailed, boolean applicationReached) {
		Problem general = Problem.of(failure);
		HttpStatus status = general.status();
		if (!writeFailed && status == HttpStatus.CONTENT_TOO_LARGE) {
			return general;
		}
		// The response must then not suggest a retry
		boolean mayHaveTakenEffect = writeFailed && applicationReached;

		if (status == HttpStatus.INSUFFICIENT_STORAGE) {
			return new Problem(status, "session-storage-full", mayHaveTakenEffect
					? "The request may have taken effect, but its session was not saved, because the session storage is full."
					: "The session was not saved because the session storage is full.");
		}
		if (mayHaveTakenEffect || status == HttpStatus.INTERNAL_SERVER_ERROR
				|| status == HttpStatus.CONTENT_TOO_LARGE) {
			return new Problem(HttpStatus.INTERNAL_SERVER_ERROR, "session-not-saved",
					"The request may have taken effect, but the session may not have been saved.");
		}
		// Respond with 503 instead of 504 (outcome unknown): the failure is only that of
		// the session, not of a save after the application processed the request
		return new Problem((status == HttpStatus.GATEWAY_TIMEOUT) ? HttpStatus.SERVICE_UNAVAILABLE : status,
				"session-unavailable", "Sessions are temporarily unavailable.");
	}

}
