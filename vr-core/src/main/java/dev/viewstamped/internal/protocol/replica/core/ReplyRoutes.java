package dev.viewstamped.internal.protocol.replica.core;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.replica.port.Network;
import org.jspecify.annotations.Nullable;

/**
 * A replica's routing table for replies. Sends each reply over the connection, or through
 * the forwarding replica, from which the client's latest message arrived.
 */
public final class ReplyRoutes {

	private final ReplicaState state;

	private final int capacity;

	private final SequencedMap<UUID, Long> origins = new LinkedHashMap<>();

	private @Nullable UUID lastClient;

	private long lastOrigin;

	public ReplyRoutes(ReplicaState state) {
		this.state = state;
		this.capacity = 4 * state.limits().maxSessions();
	}

	/**
	 * Return the origin (reply address) that stands for a forwarding member.
	 */
	public static long ofMember(int memberId) {
		return -1L - memberId;
	}

	public static boolean isMember(long origin) {
		return origin < Network.LOCAL_ORIGIN;
	}

	/**
	 * Return the forwarding member that an origin represents.
	 */
	public static int member(long origin) {
		return (int) (-1L - origin);
	}

	/**
	 * Record the origin of a client's latest message.
	 */
	public void learn(UUID client, long origin) {
		if (origin == this.lastOrigin && client.equals(this.lastClient)) {
			return;
		}
		if (this.origins.put(client, origin) == null && this.origins.size() > this.capacity) {
			this.origins.pollFirstEntry();
		}
		this.lastClient = client;
		this.lastOrigin = origin;
	}

	/**
	 * Remove the routes to an origin that is no longer reachable.
	 */
	public void forget(long origin) {
		this.origins.values().removeIf((known) -> known == origin);
		this.lastClient = null;
	}

	/**
	 * Send a message to its client if a route is known. A backup without a direct route
	 * sends the message through the primary, which has one.
	 */
	void reply(ClientMessage message) {
		Long origin = this.origins.get(message.client());
		// Only a primary replies through another member. At a backup, such a route may be
		// left over from a view in which it was the primary, so it is ignored
		if (origin != null && !(this.state.isBackup() && isMember(origin))) {
			reply(origin, message);
		}
		else if (this.state.isBackup()) {
			reply(ofMember(this.state.primary()), message);
		}
	}

	/**
	 * Notify the clients connected to this replica of the view in which it has become
	 * normal. They can then immediately retry any requests that an earlier primary left
	 * unanswered.
	 */
	public void announcePrimary() {
		this.origins.forEach((client, origin) -> {
			if (!isMember(origin)) {
				reply(origin, new PrimaryLocation(this.state.groupId(), client, this.state.epoch(), this.state.view(),
						this.state.primary()));
			}
		});
	}

	/**
	 * Deliver a response from another member to a client that is connected to this
	 * replica.
	 */
	public void deliver(ClientMessage message) {
		Long origin = this.origins.get(message.client());
		if (origin != null && !isMember(origin)) {
			reply(origin, message);
		}
	}

	public void reply(long origin, ClientMessage message) {
		if (isMember(origin)) {
			this.state.send(member(origin), new Forward(this.state.header(), message));
		}
		else {
			this.state.network().reply(origin, message);
		}
	}

}
