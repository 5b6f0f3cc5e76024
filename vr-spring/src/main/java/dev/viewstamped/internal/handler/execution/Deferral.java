package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.handler.CallRouting;
import dev.viewstamped.internal.map.key.KeyRange;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The result of a request that has changed nothing, and that its caller may send again.
 * It is encoded as a status byte, followed by JSON.
 *
 * @param kind what the caller should do
 * @param reason the cause, as a clause for the message of an exception
 * @param retry what the next request of a command must carry
 */
public record Deferral(Kind kind, String reason, CallRouting.@Nullable Retry retry) {

	/**
	 * The "try again" reply for a command whose changes will fit into the state quota
	 * only after the transactions in progress have ended.
	 */
	public static final Deferral NO_ROOM = busy("transactions in progress hold the rest of the state quota");

	/** The first byte of an encoded deferral, distinct from success and failure. */
	private static final byte STATUS = 3;

	public static Deferral busy(String reason) {
		return new Deferral(Kind.BUSY, reason, null);
	}

	public static Deferral moved(String reason) {
		return new Deferral(Kind.MOVED, reason, null);
	}

	/**
	 * Decode the result of a command or query as a deferral, or return {@code null} if it
	 * is not one.
	 */
	public static @Nullable Deferral in(byte[] result) {
		return (result.length > 0 && result[0] == STATUS)
				? JsonMapper.shared().readValue(result, 1, result.length - 1, Deferral.class) : null;
	}

	Deferral with(CallRouting.Retry first) {
		return new Deferral(this.kind, this.reason, first);
	}

	public byte[] encode() {
		return KeyRange.concat(new byte[] { STATUS }, JsonMapper.shared().writeValueAsBytes(this));
	}

	/**
	 * The action that the caller of a deferred request should take.
	 */
	public enum Kind {

		/** Back off, and send the call again. */
		BUSY,

		/** Find out who owns the slots now, and send the call again. */
		MOVED,

		/** Send the query as a command, so that it can lock its partitions. */
		NEEDS_LOCKS,

		/** Send the call to group 0, because its handler uses the global state. */
		NEEDS_GROUP_ZERO,

		/** Give up, because the group is not the one that the caller has addressed. */
		REPLACED

	}

}
