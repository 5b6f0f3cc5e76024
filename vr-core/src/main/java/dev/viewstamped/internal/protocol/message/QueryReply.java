package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * A replica's reply to a read-only query: the result, and the op-number at which it was
 * read.
 *
 * @param groupId the group ID
 * @param client the client ID
 * @param queryNumber the number of the query
 * @param epoch the responding replica's epoch
 * @param view the responding replica's view
 * @param opNumber the last op-number that the responding replica had applied
 * @param result the result that the service returned
 */
public record QueryReply(UUID groupId, UUID client, long queryNumber, long epoch, long view, long opNumber,
		byte[] result) implements ClientMessage {

	/**
	 * The maximum size of a query result. It exceeds the limit for a command result,
	 * which every replica must retain.
	 */
	public static final int MAX_RESULT_BYTES = 16 * 1024 * 1024;

}
