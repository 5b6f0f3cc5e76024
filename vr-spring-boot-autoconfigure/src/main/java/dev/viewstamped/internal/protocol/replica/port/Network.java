package dev.viewstamped.internal.protocol.replica.port;

import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Member;

/**
 * Port through which a replica sends messages to others and to clients. The network may
 * lose, delay, repeat and reorder them. No method blocks or throws.
 */
public interface Network {

	/** Origin of messages of the client in this process; those at links are positive. */
	long LOCAL_ORIGIN = 0;

	/**
	 * Send a message to another member.
	 * @param memberId the member
	 * @param message the message
	 */
	void send(int memberId, PeerMessage message);

	/**
	 * Send a message to a client.
	 * @param origin where the client's message came from
	 * @param message the message
	 */
	void reply(long origin, ClientMessage message);

	/**
	 * A message that came from another replica is ignored. The protocol gets over that;
	 * to whoever wonders why a group does not proceed, the reasons tell it.
	 * @param message the message
	 * @param reason why, as a clause that can follow a colon
	 */
	default void ignored(PeerMessage message, String reason) {
	}

	/**
	 * Let what was sent go out now instead of with what follows: the replica is about to
	 * do something that takes long.
	 */
	default void flush() {
	}

	/**
	 * The other replicas that messages are exchanged with from now on: the members of the
	 * configuration and of the one before, and the standbys. Told at the start if they
	 * are not those of the first configuration, and whenever they change.
	 * @param others all of them but this one, by ascending id
	 * @param former ids of those that are members of the configuration before only: once
	 * they are gone, they are looked for rarely
	 */
	default void exchangeWith(List<Member> others, Set<Integer> former) {
	}

	/**
	 * The group has agreed on a version of the protocol: from now on, exchange messages
	 * only with replicas that speak it. Told at the start, and whenever it changes.
	 * @param protocol the version
	 */
	default void require(int protocol) {
	}

	/**
	 * Also receive from a replica that is not among the others, for some seconds: it may
	 * know of a group, and this one has no state or misses a quorum.
	 * @param stranger the replica, which has made a link to this one
	 */
	default void listenTo(Member stranger) {
	}

}
