package dev.viewstamped.internal.protocol.message;

/**
 * GETSTATE (§5.2): a lagging replica asks another one for the log entries it lacks.
 * Changes nothing at its sender.
 *
 * @param header the sender
 * @param fromOpNumber the first op-number asked for
 */
public record GetState(Header header, long fromOpNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
