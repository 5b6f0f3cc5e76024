package dev.viewstamped.internal.transport;

import dev.viewstamped.internal.protocol.message.ClientMessage;

/**
 * Listener for the messages that a {@link ClientTransport} receives. Called on the event
 * loop, and must neither block nor throw.
 */
public interface ClientTransportListener {

	/**
	 * Handle a message from a member.
	 * @param target the index of the member's address in the client's address list
	 * @return {@code false} if the message was dropped for lack of capacity
	 */
	boolean onMessage(int target, ClientMessage message);

}
