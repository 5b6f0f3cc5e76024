package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.Viewstamp;

/**
 * REPLY (§4.1 step 5): the outcome of a request.
 *
 * @param groupId the group ID
 * @param client the client ID
 * @param epoch the primary's epoch
 * @param view the primary's view
 * @param requestNumber the number of the request, or 0 in the reply to REGISTER
 * @param viewstamp the viewstamp of the request's log entry. For REGISTER, its op-number
 * identifies the session
 * @param outcome the outcome of the request
 * @param result the result that the service returned
 */
public record Reply(UUID groupId, UUID client, long epoch, long view, long requestNumber, Viewstamp viewstamp,
		Outcome outcome, byte[] result) implements ClientMessage {

	/**
	 * The outcome of a request that was appended to the log.
	 */
	public enum Outcome {

		/**
		 * The command was executed or, for REGISTER, the session is open.
		 */
		EXECUTED,

		/**
		 * The command was executed, but its result was too large to retain.
		 */
		RESULT_TOO_LARGE,

		/**
		 * The request was not executed, because the session limit has been reached.
		 */
		TOO_MANY_SESSIONS,

		/**
		 * The command was executed, but later results have displaced its own.
		 */
		RESULT_DISCARDED

	}

}
