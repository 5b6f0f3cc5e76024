package dev.viewstamped.internal.protocol.replica.core;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.replica.port.Network;

import org.jspecify.annotations.Nullable;

/**
 * A replica's routing table for replies: sends each over the connection, or through the
 * forwarding replica, from which its client was last heard.
 */
public final class ReplyRoutes {

	private final ReplicaState state;

	private final int capacity;

	private final Map<UUID, Long> origins = new LinkedHashMap<>();

	private @Nullable UUID lastClient;

	private long lastOrigin;

	public ReplyRoutes(ReplicaState state) {
		this.state = state;
		this.capacity = 4 * state.limits().maxSessions();
	}

	/**
	 * The origin that stands for another member that forwards.
	 */
	public static long ofMember(int memberId) {
		return -1L - memberId;
	}

	public static boolean isMember(long origin) {
		return origin < Network.LOCAL_ORIGIN;
	}

	/**
	 * The member that such an origin stands for.
	 */
	public static int member(long origin) {
		return (int) (-1L - origin);
	}

	/**
	 * A client was heard from an origin.
	 */
	public void learn(UUID client, long origin) {
		if (origin == this.lastOrigin && client.equals(this.lastClient)) {
			return;
		}
		if (this.origins.put(client, origin) == null && this.origins.size() > this.capacity) {
			UUID oldest = this.origins.keySet().iterator().next();
			this.origins.remove(oldest);
		}
		this.lastClient = client;
		this.lastOrigin = origin;
	}

	/**
	 * No answer can reach the origin any more.
	 */
	public void forget(long origin) {
		this.origins.values().removeIf((known) -> known == origin);
		this.lastClient = null;
	}

	/**
	 * Send a message to its client, if it is known where the client is. A backup that
	 * does not know has it from the primary, which does.
	 */
	void reply(ClientMessage message) {
		Long origin = this.origins.get(message.client());
		if (origin != null) {
			reply(origin, message);
		}
		else if (this.state.isBackup()) {
			reply(ofMember(this.state.primary()), message);
		}
	}

	/**
	 * Tell the clients at this replica of the view that it has become normal in, so that
	 * they need not wait to send again what an earlier primary has left unanswered.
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
	 * Hand an answer that came from another member on to its client here.
	 */
	public void deliver(ClientMessage message) {
		Long origin = this.origins.get(message.client());
		if (origin != null && !isMember(origin)) {
			reply(origin, message);
		}
	}

	/**
	 * Send a message to an origin.
	 */
	public void reply(long origin, ClientMessage message) {
		if (isMember(origin)) {
			this.state.send(member(origin), new Forward(this.state.header(), message));
		}
		else {
			this.state.network().reply(origin, message);
		}
	}

}
