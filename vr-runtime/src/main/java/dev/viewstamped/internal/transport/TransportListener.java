package dev.viewstamped.internal.transport;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Member;

/**
 * Listener for the messages that a replica receives from peers and clients, and for
 * connection events such as a lost peer. Its methods are usually called on the event
 * loop, but may be called on any thread, and must neither block nor throw.
 */
public interface TransportListener {

	/**
	 * Called with a message from another member. The sender has been authenticated as the
	 * member named in the header.
	 * @return {@code false} if the message was dropped for lack of capacity
	 */
	boolean onPeerMessage(PeerMessage message);

	/**
	 * Called with a message from a client.
	 * @param connectionId the ID of the connection on which to respond
	 * @return {@code false} if the message was dropped for lack of capacity
	 */
	boolean onClientMessage(long connectionId, ClientMessage message);

	void onClientClosed(long connectionId);

	/**
	 * Called when the connection to a member was lost and no process listens at its
	 * address any more. This is only a hint, since the member may return at any time.
	 */
	void onPeerGone(int memberId);

	/**
	 * Called when another replica has closed or reset the connection on which its
	 * messages arrive.
	 */
	default void onPeerClosed(int memberId) {
	}

	/**
	 * Called when a replica that is not a known peer connects, and every few seconds
	 * while it stays connected. That replica is in a different epoch, and one of the two
	 * replicas has not learned of the later epoch yet. Messages can be sent to it, but
	 * none are received from it, because there is no outbound connection to it.
	 * @param unknownPeer the replica, with an empty address if it did not announce one
	 */
	default void onUnknownPeer(Member unknownPeer) {
	}

	/** Called when a replica that may have moved connects, with its present address. */
	default void onPeerAddress(Member peer) {
	}

	/**
	 * Called while this replica has no group, when a replica connects whose group does
	 * not number its members by their positions in the configured list.
	 */
	default void onRenumbered(String peerAddress) {
	}

	/**
	 * Called when a newer process has replaced this one as the member.
	 * @param reason a description of the problem and its remedy
	 */
	void onSuperseded(String reason);

}
