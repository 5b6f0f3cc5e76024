package dev.viewstamped.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.port.Network;

/**
 * Simulated connections from clients to replicas. A message travels on one connection, is
 * delivered at most once, and is lost if the connection closes. A client that runs in a
 * replica's process has origin 0 and never loses messages.
 */
final class ClientLinks {

	private static final long LOCAL_DELAY_NANOS = 1_000;

	private final PacketSimulator packets;

	private final EventQueue events;

	private final Map<Long, Link> links = new TreeMap<>();

	private long lastOrigin;

	ClientLinks(PacketSimulator packets, EventQueue events) {
		this.packets = packets;
		this.events = events;
	}

	/**
	 * Connect a client to a replica.
	 * @param client the client
	 * @param replica a running replica
	 * @return the origin that identifies the connection
	 */
	long open(LinkEnd client, SimulatedReplica replica) {
		long origin = ++this.lastOrigin;
		this.links.put(origin, new Link(client, replica));
		return origin;
	}

	boolean isOpen(long origin) {
		return this.links.containsKey(origin);
	}

	/**
	 * Close a connection and notify the replica.
	 * @param origin the connection
	 */
	void close(long origin) {
		Link link = this.links.remove(origin);
		if (link != null) {
			link.replica().onClientClosed(origin);
		}
	}

	/**
	 * Close all connections of a replica.
	 * @param replica the replica
	 */
	void closeAll(SimulatedReplica replica) {
		List<Long> origins = new ArrayList<>();
		this.links.forEach((origin, link) -> {
			if (link.replica() == replica) {
				origins.add(origin);
			}
		});
		origins.forEach(this::close);
	}

	/**
	 * Send a message from a client to the replica that it is connected to.
	 * @param origin the connection
	 * @param message the message
	 */
	void send(long origin, ClientMessage message) {
		Link link = this.links.get(origin);
		if (link != null) {
			SimulatedReplica replica = link.replica();
			this.packets.send(new Packet(link.client().node(), replica.memberId(), message, false, (arrived) -> {
				if (this.links.containsKey(origin)) {
					replica.onClientMessage(origin, (ClientMessage) arrived);
				}
			}));
		}
	}

	/**
	 * Send a message to a replica from the client in the same process.
	 * @param replica the replica
	 * @param message the message
	 */
	void sendLocally(SimulatedReplica replica, ClientMessage message) {
		int life = replica.life();
		this.events.after(LOCAL_DELAY_NANOS, () -> {
			if (replica.isUp() && replica.life() == life) {
				sentLocally(replica, message);
			}
		});
	}

	private static void sentLocally(SimulatedReplica replica, ClientMessage message) {
		if (message instanceof Request) {
			replica.loop().input(() -> replica.replica().onClientMessage(Network.LOCAL_ORIGIN, message));
		}
		else {
			replica.onClientMessage(Network.LOCAL_ORIGIN, message);
		}
	}

	/**
	 * Send a reply from a replica to a client.
	 * @param replica the replica
	 * @param origin the connection
	 * @param message the message
	 */
	void reply(SimulatedReplica replica, long origin, ClientMessage message) {
		if (origin == Network.LOCAL_ORIGIN) {
			int life = replica.life();
			this.events.after(LOCAL_DELAY_NANOS, () -> {
				if (replica.life() == life) {
					replica.onReply(message);
				}
			});
			return;
		}
		Link link = this.links.get(origin);
		if (link != null) {
			this.packets.send(new Packet(replica.memberId(), link.client().node(), message, false, (arrived) -> {
				if (this.links.containsKey(origin)) {
					link.client().onMessage(replica, (ClientMessage) arrived);
				}
			}));
		}
	}

	/**
	 * The client side of a connection.
	 */
	interface LinkEnd {

		/**
		 * Return the client's node number in the simulated network.
		 */
		int node();

		/**
		 * Handle a message from a replica.
		 * @param replica the replica
		 * @param message the message
		 */
		void onMessage(SimulatedReplica replica, ClientMessage message);

	}

	private record Link(LinkEnd client, SimulatedReplica replica) {

	}

}
