package dev.viewstamped.simulator.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.process.SimulatedReplica;

/**
 * Simulated connections from clients to replicas. A message travels on one connection, is
 * delivered at most once, and is lost if the connection closes. A client that runs in a
 * replica's process has origin 0 and never loses messages.
 */
public final class ClientConnections {

	private static final long LOCAL_DELAY_NANOS = 1_000;

	private final PacketSimulator packets;

	private final EventQueue events;

	private final Map<Long, ClientConnection> connections = new TreeMap<>();

	private long lastOrigin;

	public ClientConnections(PacketSimulator packets, EventQueue events) {
		this.packets = packets;
		this.events = events;
	}

	/**
	 * Connect a client to a replica.
	 * @param client the client
	 * @param replica a running replica
	 * @return the origin that identifies the connection
	 */
	public long open(ClientEndpoint client, SimulatedReplica replica) {
		long origin = ++this.lastOrigin;
		this.connections.put(origin, new ClientConnection(client, replica));
		return origin;
	}

	boolean isOpen(long origin) {
		return this.connections.containsKey(origin);
	}

	/**
	 * Close a connection and notify the replica.
	 */
	void close(long origin) {
		ClientConnection connection = this.connections.remove(origin);
		if (connection != null) {
			connection.replica().onClientClosed(origin);
		}
	}

	/**
	 * Close all connections of a replica.
	 */
	public void closeAll(SimulatedReplica replica) {
		List<Long> origins = new ArrayList<>();
		this.connections.forEach((origin, connection) -> {
			if (connection.replica() == replica) {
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
	public void send(long origin, ClientMessage message) {
		ClientConnection connection = this.connections.get(origin);
		if (connection != null) {
			SimulatedReplica replica = connection.replica();
			this.packets.send(new Packet(connection.client().node(), replica.memberId(), message, false, (arrived) -> {
				if (this.connections.containsKey(origin)) {
					replica.onClientMessage(origin, (ClientMessage) arrived);
				}
			}));
		}
	}

	/**
	 * Send a message to a replica from the client in the same process.
	 */
	public void sendLocally(SimulatedReplica replica, ClientMessage message) {
		int incarnation = replica.incarnation();
		this.events.after(LOCAL_DELAY_NANOS, () -> {
			if (replica.isUp() && replica.incarnation() == incarnation) {
				deliverLocally(replica, message);
			}
		});
	}

	private static void deliverLocally(SimulatedReplica replica, ClientMessage message) {
		if (message instanceof Request) {
			replica.input(() -> replica.replica().onClientMessage(Network.LOCAL_ORIGIN, message));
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
			int incarnation = replica.incarnation();
			this.events.after(LOCAL_DELAY_NANOS, () -> {
				if (replica.incarnation() == incarnation) {
					replica.onReply(message);
				}
			});
			return;
		}
		ClientConnection connection = this.connections.get(origin);
		if (connection != null) {
			this.packets.send(new Packet(replica.memberId(), connection.client().node(), message, false, (arrived) -> {
				if (this.connections.containsKey(origin)) {
					connection.client().onMessage(replica, (ClientMessage) arrived);
				}
			}));
		}
	}

	/**
	 * The client side of a connection.
	 */
	public interface ClientEndpoint {

		/**
		 * Return the client's node number in the simulated network.
		 */
		int node();

		/**
		 * Handle a message from a replica.
		 */
		void onMessage(SimulatedReplica replica, ClientMessage message);

	}

	private record ClientConnection(ClientEndpoint client, SimulatedReplica replica) {

	}

}
