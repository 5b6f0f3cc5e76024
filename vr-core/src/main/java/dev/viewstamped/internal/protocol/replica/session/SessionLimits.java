package dev.viewstamped.internal.protocol.replica.session;

import java.nio.ByteBuffer;

import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;

/**
 * Payload of the log entry that opens a client session. The primary writes its own limits
 * into the entry, so that all replicas make the same decisions even if their settings
 * differ. The limit on in-flight requests is not included, because it only affects which
 * requests the primary accepts into its log.
 *
 * @param maxSessions the maximum number of sessions in the client table, including this
 * one
 * @param maxResultBytes the maximum size of a cached result
 * @param maxTotalBytes the maximum size of the cached results of all sessions
 * @param minIdleNanos the replicated time for which another session must have been idle
 * to be evicted for this one
 */
public record SessionLimits(int maxSessions, int maxResultBytes, long maxTotalBytes, long minIdleNanos) {

	private static final int ENCODED_BYTES = 2 * Integer.BYTES + 2 * Long.BYTES;

	public SessionLimits {
		if (maxSessions < 1 || maxResultBytes < 1) {
			throw new IllegalArgumentException("Client session limits must be positive, but are " + maxSessions
					+ " sessions and " + maxResultBytes + " bytes per result");
		}
	}

	/**
	 * Return the limits from this replica's settings. The result size is capped at what
	 * every connection can carry.
	 */
	public static SessionLimits of(ReplicaOptions options) {
		return new SessionLimits(options.limits().maxSessions(),
				Math.min(options.limits().maxCommandBytes(), QueryReply.MAX_RESULT_BYTES),
				options.limits().maxReplyBytes(), options.limits().minSessionIdleNanos());
	}

	public byte[] encode() {
		return ByteBuffer.allocate(ENCODED_BYTES)
			.putInt(this.maxSessions)
			.putInt(this.maxResultBytes)
			.putLong(this.maxTotalBytes)
			.putLong(this.minIdleNanos)
			.array();
	}

	/**
	 * Decode the payload of an entry that opens a session.
	 * @throws IllegalArgumentException if the payload is invalid
	 */
	public static SessionLimits decode(byte[] payload) {
		if (payload.length != ENCODED_BYTES) {
			throw new IllegalArgumentException(
					"Encoded client session limits must have " + ENCODED_BYTES + " bytes, but have " + payload.length);
		}
		ByteBuffer buffer = ByteBuffer.wrap(payload);
		return new SessionLimits(buffer.getInt(), buffer.getInt(), buffer.getLong(), buffer.getLong());
	}

}
