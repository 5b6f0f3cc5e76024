package dev.viewstamped.internal.transport;

import dev.viewstamped.internal.protocol.message.ClientMessage;

/**
 * Listener for the messages that a {@link ClientTransport} receives. Called concurrently
 * on the transport's threads, and must neither block nor throw.
 */
public interface ClientTransportListener {

	/**
	 * Handle a message from a member.
	 * @param target the index of the member's address in the client's address list
	 * @param message the message
	 * @return {@code false} if the message was dropped for lack of capacity
	 */
	boolean onMessage(int target, ClientMessage message);

	/**
	 * Called when a reader has delivered all the messages that it has received so far.
	 * The listener can defer their processing until this call, and so handle them as one
	 * batch.
	 */
	void onReadIdle();

}
