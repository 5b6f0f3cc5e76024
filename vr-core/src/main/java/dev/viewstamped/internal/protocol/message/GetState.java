package dev.viewstamped.internal.protocol.message;

/**
 * GETSTATE (§5.2): a lagging replica asks another replica for the log entries that it
 * lacks. Sending it does not change the sender's state.
 *
 * @param header the sender
 * @param fromOpNumber the first requested op-number
 * @param skipBytes set by a log-only witness: if the missing entries exceed this size, it
 * wants a {@link NewBase} instead. Other replicas send {@link #NEVER_SKIP}
 */
public record GetState(Header header, long fromOpNumber, long skipBytes) implements PeerMessage {

	/** The {@code skipBytes} of a sender that needs every entry, or else a checkpoint. */
	public static final long NEVER_SKIP = -1;

	/**
	 * Create a request that never asks to skip log entries.
	 */
	public GetState(Header header, long fromOpNumber) {
		this(header, fromOpNumber, NEVER_SKIP);
	}

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
