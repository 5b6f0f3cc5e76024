package dev.viewstamped.internal.runtime;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;

import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.client.ClientSessions;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.transport.ReplicaTransport;
import org.apache.commons.logging.Log;

/**
 * Routes a replica's messages. Messages to and from the local client use in-memory
 * queues, and all others use the transport. Local messages are delivered only after the
 * sending call has returned, so the replica and the client never call each other
 * reentrantly.
 */
final class ReplicaNetwork implements Network, ClientNetwork {

	/** Uses the protocol's log category, since the protocol has no logger of its own. */
	private static final Log logger = NonBlockingLog.of(Replica.class);

	private static final int ONLY_TARGET = 0;

	private final ReplicaTransport transport;

	private final Queue<ClientMessage> toSession = new ArrayDeque<>();

	private final Queue<ClientMessage> toReplica = new ArrayDeque<>();

	ReplicaNetwork(ReplicaTransport transport) {
		this.transport = transport;
	}

	@Override
	public void send(int memberId, PeerMessage message) {
		this.transport.send(memberId, message);
	}

	@Override
	public void reply(long origin, ClientMessage message) {
		if (origin == Network.LOCAL_ORIGIN) {
			this.toSession.add(message);
		}
		else {
			this.transport.reply(origin, message);
		}
	}

	@Override
	public void ignored(PeerMessage message, String reason) {
		if (logger.isTraceEnabled()) {
			Header header = message.header();
			logger.trace("Ignored " + message.getClass().getSimpleName() + " from member " + header.from()
					+ " in epoch " + header.epoch() + ", view " + header.view() + ": " + reason);
		}
	}

	@Override
	public void flush() {
		this.transport.flush();
	}

	@Override
	public void exchangeWith(List<Member> others, Set<Integer> former) {
		this.transport.setPeers(others, former);
	}

	@Override
	public void listenTo(Member unknownPeer) {
		this.transport.listenTo(unknownPeer);
	}

	@Override
	public void require(int protocol) {
		this.transport.requireProtocol(protocol);
	}

	@Override
	public int targets() {
		return 1;
	}

	@Override
	public boolean isConnected(int target) {
		return target == ONLY_TARGET;
	}

	@Override
	public int memberId(int target) {
		return -1;
	}

	@Override
	public boolean send(int target, ClientMessage message) {
		return this.toReplica.add(message);
	}

	/**
	 * Deliver the currently queued messages. Any messages that they trigger wait for the
	 * next call, so that an endless exchange cannot starve the loop.
	 */
	void deliver(Replica replica, ClientSessions sessions) {
		for (int left = this.toSession.size(); left > 0; left--) {
			sessions.onMessage(ONLY_TARGET, this.toSession.remove());
		}
		for (int left = this.toReplica.size(); left > 0; left--) {
			replica.onClientMessage(Network.LOCAL_ORIGIN, this.toReplica.remove());
		}
	}

	boolean isEmpty() {
		return this.toSession.isEmpty() && this.toReplica.isEmpty();
	}

}
