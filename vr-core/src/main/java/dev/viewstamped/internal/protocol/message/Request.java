package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Operation;

/**
 * REQUEST (§4.1 step 1): a client's request to execute a command or a session operation,
 * such as registering.
 *
 * @param groupId the group that the session belongs to, or {@link Header#NO_GROUP} when
 * registering
 * @param client the client ID
 * @param session the client session, or 0 when registering
 * @param requestNumber the request number that the client assigned, or 0 when registering
 * @param acknowledged the request number up to which all of the client's requests have
 * completed
 * @param attempt the number of this transmission attempt, starting at 1
 * @param timeoutMillis how much longer the caller waits, or 0 if there is no limit
 * @param operation the requested operation
 * @param payload the command
 */
public record Request(UUID groupId, UUID client, long session, long requestNumber, long acknowledged, int attempt,
		long timeoutMillis, Operation operation, byte[] payload) implements ClientMessage {

	/**
	 * Create a request without a time limit.
	 */
	public Request(UUID groupId, UUID client, long session, long requestNumber, long acknowledged, int attempt,
			Operation operation, byte[] payload) {
		this(groupId, client, session, requestNumber, acknowledged, attempt, 0, operation, payload);
	}

}
