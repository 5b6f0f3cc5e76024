package dev.viewstamped.internal.protocol.message;

/**
 * Envelope for a client's message that a backup forwards to the primary, or for the
 * primary's response to it.
 *
 * @param header the sender
 * @param message the message from the client or the primary
 * @param senderReplies whether the message is a command that the sender itself replies to
 * once it applies the entry
 */
public record Forward(Header header, ClientMessage message, boolean senderReplies) implements PeerMessage {

	public Forward(Header header, ClientMessage message) {
		this(header, message, false);
	}

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
