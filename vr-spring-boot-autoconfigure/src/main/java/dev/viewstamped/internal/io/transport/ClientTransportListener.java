package dev.viewstamped.internal.io.transport;

import dev.viewstamped.internal.protocol.message.ClientMessage;

/**
 * Listener for the messages that a {@link ClientTransport} receives. Called on threads of
 * the transport, by several at a time; must neither block nor throw.
 */
public interface ClientTransportListener {

	/**
	 * Called with a message of a member.
	 * @param target the index of its address among those that the client knows
	 * @param message the message
	 * @return {@code false} if there was no room for it
	 */
	boolean onMessage(int target, ClientMessage message);

	/**
	 * Called when a reader has delivered all the messages that it has received so far.
	 * The listener can defer their processing until this call, and so handle them as one
	 * batch.
	 */
	void onReadIdle();

}
