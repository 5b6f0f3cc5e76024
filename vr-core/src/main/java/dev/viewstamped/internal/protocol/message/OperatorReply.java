package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.GroupChange;

/**
 * Reply to an {@link OperatorRequest}: whether it was accepted, and the progress of the
 * latest reconfiguration.
 *
 * @param client the client ID
 * @param number the number that the client assigned to the request
 * @param outcome the outcome of the request
 * @param message a description of the action taken, or the reason for the rejection and
 * its remedy
 * @param opNumber the op-number of the reconfiguration if one was accepted, otherwise 0
 * @param change the latest reconfiguration, as known to the responding replica
 */
public record OperatorReply(UUID client, long number, Outcome outcome, String message, long opNumber,
		GroupChange change) implements ClientMessage {

	/**
	 * The outcome of a request.
	 */
	public enum Outcome {

		/**
		 * The request has completed, or is in progress and can no longer be lost.
		 */
		ACCEPTED,

		/**
		 * Rejected because the group is in a different epoch or a reconfiguration is in
		 * progress.
		 */
		CONFLICT,

		/**
		 * Rejected because the request is invalid.
		 */
		INVALID,

		/**
		 * Rejected because the replica is not the primary and knows no primary.
		 */
		NO_PRIMARY

	}

}
