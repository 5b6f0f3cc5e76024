package dev.viewstamped.internal.protocol.message;

/**
 * Envelope for a client's message that a backup passes on to the primary, or for the
 * primary's answer to it.
 *
 * @param header the sender
 * @param message what the client, or the primary, said
 * @param answered whether it is a command that the sender answers when it executes it
 */
public record Forward(Header header, ClientMessage message, boolean answered) implements PeerMessage {

	/**
	 * Create a message whose answer is left to the receiver, or that is one.
	 * @param header the sender
	 * @param message what the client, or the primary, said
	 */
	public Forward(Header header, ClientMessage message) {
		this(header, message, false);
	}

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
