package dev.viewstamped.internal.protocol.message;

/**
 * GETSTATE (§5.2): a lagging replica asks another replica for the log entries that it
 * lacks. Sending it does not change the sender's state.
 *
 * @param header the sender
 * @param fromOpNumber the first requested op-number
 * @param skipBytes the size of the missing entries above which the sender, a witness that
 * keeps only the log, wants a {@link NewBase} instead. {@link #NEVER_SKIP} if the sender
 * keeps the state
 */
public record GetState(Header header, long fromOpNumber, long skipBytes) implements PeerMessage {

	/** The sender needs every entry, or a checkpoint that covers it. */
	public static final long NEVER_SKIP = -1;

	/**
	 * Create the request of a replica that keeps the state.
	 */
	public GetState(Header header, long fromOpNumber) {
		this(header, fromOpNumber, NEVER_SKIP);
	}

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
