package dev.viewstamped.internal.protocol.replica.port;

import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Member;

/**
 * Port through which a replica sends messages to other replicas and to clients. The
 * network may lose, delay, duplicate and reorder messages. No method blocks or throws.
 */
public interface Network {

	/**
	 * The origin (the handle by which replies are routed) of messages from the client in
	 * this process. The origins of network connections are positive.
	 */
	long LOCAL_ORIGIN = 0;

	void send(int memberId, PeerMessage message);

	/**
	 * Send a message to a client, over the connection that {@code origin} identifies.
	 */
	void reply(long origin, ClientMessage message);

	/**
	 * Report that a message from another replica was ignored. The protocol tolerates
	 * this, but the reasons help to diagnose a group that makes no progress.
	 * @param reason the reason, as a clause that can follow a colon
	 */
	default void ignored(PeerMessage message, String reason) {
	}

	/**
	 * Transmit buffered messages now instead of batching them with later ones. Called
	 * before the replica starts a slow operation.
	 */
	default void flush() {
	}

	/**
	 * Set the peers to exchange messages with: the members of the current and previous
	 * configurations, and the standbys. Called at startup if they differ from the first
	 * configuration, and whenever they change.
	 * @param others all peers, excluding this replica, in ascending order of ID
	 * @param former the IDs of peers that are members of the previous configuration only.
	 * Once they are down, connection attempts to them are infrequent.
	 */
	default void exchangeWith(List<Member> others, Set<Integer> former) {
	}

	/**
	 * Exchange messages only with replicas that support the protocol version that the
	 * group has agreed on. Called at startup and whenever the version changes.
	 */
	default void require(int protocol) {
	}

	/**
	 * Accept messages from an unknown peer for a few seconds. Called when this replica
	 * has no state or cannot reach a quorum, because the peer may know of a group.
	 * @param unknownPeer the peer that connected to this replica
	 */
	default void listenTo(Member unknownPeer) {
	}

}
