package dev.viewstamped.internal.protocol.replica.session;

import java.nio.ByteBuffer;

import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;

/**
 * Payload of the log entry that opens a client session: the limits on the number of
 * sessions and on the size of a cached result. The primary writes its own into it, so
 * that all replicas decide alike, also where their settings differ. The window is not
 * among them: it decides what a primary takes into its log, and nothing after that.
 *
 * @param maxSessions sessions in the client table, of which this is to be one
 * @param maxResultBytes size of the largest result that is kept
 */
public record SessionLimits(int maxSessions, int maxResultBytes) {

	private static final int ENCODED_BYTES = 2 * Integer.BYTES;

	public SessionLimits {
		if (maxSessions < 1 || maxResultBytes < 1) {
			throw new IllegalArgumentException("Client session limits must be positive, but are " + maxSessions
					+ " sessions and " + maxResultBytes + " bytes per result");
		}
	}

	/**
	 * The bounds that this replica's settings say. Results are never larger than what all
	 * links take.
	 */
	public static SessionLimits of(ReplicaOptions options) {
		return new SessionLimits(options.limits().maxSessions(),
				Math.min(options.limits().maxCommandBytes(), QueryReply.MAX_RESULT_BYTES));
	}

	public byte[] encode() {
		return ByteBuffer.allocate(ENCODED_BYTES).putInt(this.maxSessions).putInt(this.maxResultBytes).array();
	}

	/**
	 * Read the payload of an entry that opens a session.
	 * @throws IllegalArgumentException if it holds something else
	 */
	public static SessionLimits decode(byte[] payload) {
		if (payload.length != ENCODED_BYTES) {
			throw new IllegalArgumentException(
					"Encoded client session limits must have " + ENCODED_BYTES + " bytes, but have " + payload.length);
		}
		ByteBuffer buffer = ByteBuffer.wrap(payload);
		return new SessionLimits(buffer.getInt(), buffer.getInt());
	}

}
