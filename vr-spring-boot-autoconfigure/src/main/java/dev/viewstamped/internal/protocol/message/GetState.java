package dev.viewstamped.internal.protocol.message;

/**
 * GETSTATE (§5.2): a lagging replica asks another replica for the log entries that it
 * lacks. Sending it does not change the sender's state.
 *
 * @param header the sender
 * @param fromOpNumber the first requested op-number
 */
public record GetState(Header header, long fromOpNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
