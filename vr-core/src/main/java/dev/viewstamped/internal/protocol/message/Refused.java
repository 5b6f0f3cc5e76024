package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Notifies a client that one transmission of its request was rejected without being
 * appended to the log. It implies nothing about other transmissions of the same request.
 *
 * @param client the client ID
 * @param requestNumber the number of the request
 * @param attempt the number of the refused transmission
 * @param reason the reason for the refusal
 */
public record Refused(UUID client, long requestNumber, int attempt, Reason reason) implements ClientMessage {

	/**
	 * The reason why a request or a query was refused.
	 */
	public enum Reason {

		/**
		 * A capacity limit has been reached.
		 */
		BUSY,

		/**
		 * The replica is not the primary and knows no primary, or it cannot currently
		 * serve the request.
		 */
		NO_PRIMARY,

		/**
		 * The request is larger than {@code vr.limits.command-size}.
		 */
		TOO_LARGE,

		/**
		 * There is no handler for the command or query.
		 */
		UNKNOWN_COMMAND,

		/** The command would not have finished before its caller stops waiting. */
		OVERLOADED;

		public boolean isBusy() {
			return this == BUSY || this == OVERLOADED;
		}

	}

}
