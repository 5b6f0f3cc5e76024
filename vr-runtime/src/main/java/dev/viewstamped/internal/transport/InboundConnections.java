package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.handshake.Handshake;
import dev.viewstamped.internal.protocol.handshake.Handshake.Introduction;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.handshake.KnownPeers;
import dev.viewstamped.internal.protocol.handshake.Refusal;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.wire.ClientMessageCodec;
import dev.viewstamped.internal.wire.MessageCodec;
import dev.viewstamped.internal.wire.MessageCodec.WireFormat;
import dev.viewstamped.internal.wire.PeerMessageCodec;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;

/**
 * Admits and tracks a replica's inbound connections: one from each other member, used
 * only to send to that member, and one from each client, used in both directions. Limits
 * the number of unauthenticated connections.
 */
final class InboundConnections {

	private static final Log logger = NonBlockingLog.of(InboundConnections.class);

	private static final int MAX_UNAUTHENTICATED = 64;

	private static final int MAX_CLIENTS = 256;

	private static final int MAX_UNKNOWN_PEERS = 64;

	private final TransportContext context;

	/** Finds the process that responds at a member's address. */
	private final IntFunction<CompletableFuture<UUID>> prober;

	private final TransportListener listener;

	private final MessageCodec<PeerMessage> peerCodec = new MessageCodec<>(PeerMessageCodec.types());

	private final MessageCodec<ClientMessage> clientCodec = new MessageCodec<>(ClientMessageCodec.types());

	private final MessageCodec<ClientMessage> fromClients = new MessageCodec<>(typesFrom(ConnectionRole.CLIENT));

	private final MessageCodec<ClientMessage> fromJoiningReplicas = new MessageCodec<>(
			typesFrom(ConnectionRole.JOINING));

	/** Unauthenticated connections, oldest first. */
	private final SequencedSet<Connection> unauthenticated = new LinkedHashSet<>();

	private final Consumer<Member> onPeer;

	private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();

	private final Map<Long, ConnectionSender<ClientMessage>> clients = new ConcurrentHashMap<>();

	private final AtomicLong lastClientId = new AtomicLong();

	private volatile boolean open;

	InboundConnections(TransportContext context, IntFunction<CompletableFuture<UUID>> prober,
			TransportListener listener, Consumer<Member> onPeer) {
		this.context = context;
		this.prober = prober;
		this.listener = listener;
		this.onPeer = onPeer;
	}

	void open() {
		this.open = true;
	}

	/**
	 * Register a new inbound connection. If there are too many unauthenticated
	 * connections, the oldest one is aborted.
	 * @return the connection, or {@code null} if connections are not currently accepted
	 */
	@Nullable Connection register(boolean clientEndpoint) {
		if (!this.open || this.context.isClosed()) {
			return null;
		}
		InboundConnection connection = new InboundConnection(this.context, this, clientEndpoint);
		Connection oldest = add(connection);
		if (oldest != null) {
			oldest.abandon("evicted by a newer connection");
		}
		this.context.add(connection);
		return connection;
	}

	private @Nullable Connection add(InboundConnection connection) {
		synchronized (this.unauthenticated) {
			Connection oldest = (this.unauthenticated.size() >= MAX_UNAUTHENTICATED)
					? this.unauthenticated.removeFirst() : null;
			this.unauthenticated.add(connection);
			return oldest;
		}
	}

	@Nullable ConnectionSender<PeerMessage> peer(int memberId) {
		Peer peer = this.peers.get(memberId);
		return (peer != null) ? peer.sender() : null;
	}

	/**
	 * Return the connected peers that are not in the address book.
	 */
	List<Member> unknownPeers() {
		Set<Integer> expected = this.context.addressBook().others();
		return this.peers.values()
			.stream()
			.map(Peer::member)
			.filter((member) -> !expected.contains(member.memberId()))
			.toList();
	}

	@Nullable ConnectionSender<ClientMessage> client(long id) {
		return this.clients.get(id);
	}

	/**
	 * Close the connection from a member unless it comes from the process that responds
	 * at that member's address.
	 */
	void closeUnlessFrom(int memberId, UUID processId) {
		Peer peer = this.peers.get(memberId);
		if (peer != null && !peer.processId().equals(processId)) {
			peer.sender()
				.connection()
				.cut(CloseStatus.POLICY_VIOLATION, "a different process is now member " + memberId);
		}
	}

	void onHandshakeEnded(InboundConnection connection) {
		synchronized (this.unauthenticated) {
			this.unauthenticated.remove(connection);
		}
	}

	/**
	 * Carry out the verdict of the {@link Handshake} on a remote end that has proven that
	 * it knows the secret.
	 */
	void onAuthenticated(InboundConnection connection, ConnectionRole role, Introduction introduction)
			throws IOException {
		onHandshakeEnded(connection);
		Identity other = introduction.identity();
		if (role.isMember() == (other.memberId() == TransportSettings.NO_MEMBER)) {
			throw new MalformedDataException(
					"member ID " + other.memberId() + " is invalid for a " + role + " connection");
		}
		AddressBook book = this.context.addressBook();
		KnownPeers known = book.snapshot();
		Handshake.Verdict verdict = Handshake.decide(known, book.identity(), role, introduction);
		verdict.hints().forEach((hint) -> passOn(hint, other));
		Refusal refusal = verdict.refusal();
		if (refusal != null) {
			this.context.refusals().inbound(other.memberId(), refusal);
			connection.refuse(refusal);
		}
		else if (verdict.rule() == Handshake.Rule.PROBE) {
			probe(connection, known, other);
		}
		else {
			switch (role) {
				case PROBE -> connection.accept();
				case CLIENT -> acceptClient(connection, this.fromClients);
				case JOINING -> acceptClient(connection, this.fromJoiningReplicas);
				case PEER -> acceptPeer(connection, other);
			}
		}
	}

	private void passOn(Handshake.Hint hint, Identity other) {
		switch (hint) {
			case ADDRESS -> this.listener.onPeerAddress(other.member());
			case RENUMBERED -> this.listener.onRenumbered(other.member().address());
			case LATER_EPOCH -> this.onPeer.accept(new Member(other.memberId(), other.address()));
		}
	}

	private boolean hasCapacityFor(int memberId) {
		return this.context.addressBook().contains(memberId) || this.peers.containsKey(memberId)
				|| unknownPeers().size() < MAX_UNKNOWN_PEERS;
	}

	private void probe(InboundConnection connection, KnownPeers known, Identity other) {
		this.prober.apply(other.memberId()).whenComplete((responder, _) -> {
			Refusal refusal = Handshake.afterProbe(known, other, responder).refusal();
			try {
				if (refusal != null) {
					connection.refuse(refusal);
				}
				else {
					acceptPeer(connection, other);
				}
			}
			catch (IOException _) {
				connection.cut(CloseStatus.SERVER_ERROR, "sending failed");
			}
		});
	}

	private void acceptPeer(InboundConnection connection, Identity other) throws IOException {
		int memberId = other.memberId();
		if (!hasCapacityFor(memberId)) {
			connection.refuse(new Refusal(Refusal.Reason.BUSY, "The limit of " + MAX_UNKNOWN_PEERS
					+ " connections from replicas of other epochs has been reached"));
			return;
		}
		ConnectionSender<PeerMessage> sender = new ConnectionSender<>(connection,
				this.peerCodec.of(connection.version()), this.context.settings().maxFrameBytes(),
				Integer.toString(memberId));
		connection.accept();
		Peer peer = new Peer(sender, other.processId(), new Member(memberId, other.address()));
		Peer previous = this.peers.put(memberId, peer);
		connection.establish(null, () -> removePeer(memberId, peer));
		this.context.refusals().inbound(memberId, null);
		if (previous != null) {
			previous.sender().connection().cut(CloseStatus.NORMAL, "replaced by a newer connection");
		}
		else {
			logger.debug("Started sending to member " + memberId);
		}
		this.onPeer.accept(peer.member());
	}

	private void removePeer(int memberId, Peer peer) {
		if (this.peers.remove(memberId, peer)) {
			logger.debug("Stopped sending to member " + memberId);
		}
	}

	private void acceptClient(InboundConnection connection, MessageCodec<ClientMessage> inboundCodec)
			throws IOException {
		if (this.clients.size() >= MAX_CLIENTS) {
			connection.refuse(new Refusal(Refusal.Reason.BUSY,
					"The limit of " + MAX_CLIENTS + " client connections has been reached"));
			return;
		}
		long id = this.lastClientId.incrementAndGet();
		ConnectionSender<ClientMessage> sender = new ConnectionSender<>(connection,
				this.clientCodec.of(connection.version()), this.context.settings().maxFrameBytes(), "client-" + id);
		this.clients.put(id, sender);
		MessageCodec<ClientMessage> received = inboundCodec.of(connection.version());
		connection.establish((frame) -> {
			List<ClientMessage> messages = received.read(frame);
			connection.deliver(messages, (message) -> this.listener.onClientMessage(id, message));
		}, () -> removeClient(id, sender));
		connection.accept();
	}

	/**
	 * Return the messages that a replica accepts from a client or a joining replica. Only
	 * a joining replica may ask to join, and operator requests come only from members.
	 */
	private static List<WireFormat<? extends ClientMessage>> typesFrom(ConnectionRole role) {
		Set<Class<? extends ClientMessage>> accepted = (role == ConnectionRole.JOINING)
				? Set.of(LocateGroup.class, Join.class)
				: Set.of(Request.class, QueryRequest.class, LocatePrimary.class, LocateGroup.class);
		return ClientMessageCodec.types().stream().filter((type) -> accepted.contains(type.type())).toList();
	}

	private void removeClient(long id, ConnectionSender<ClientMessage> sender) {
		if (this.clients.remove(id, sender)) {
			this.listener.onClientClosed(id);
		}
	}

	private record Peer(ConnectionSender<PeerMessage> sender, UUID processId, Member member) {

	}

}
