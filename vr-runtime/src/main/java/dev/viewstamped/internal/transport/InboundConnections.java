package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.transport.HandshakeFrames.Introduction;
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

	private final MemberFence fence;

	private final TransportListener listener;

	private final MessageCodec<PeerMessage> peerCodec = new MessageCodec<>(PeerMessageCodec.types());

	private final MessageCodec<ClientMessage> clientCodec = new MessageCodec<>(ClientMessageCodec.types());

	private final MessageCodec<ClientMessage> fromClients = new MessageCodec<>(typesFrom(ConnectionRole.CLIENT));

	private final MessageCodec<ClientMessage> fromJoiningReplicas = new MessageCodec<>(
			typesFrom(ConnectionRole.JOINING));

	/** Unauthenticated connections, oldest first. */
	private final Set<Connection> unauthenticated = new LinkedHashSet<>();

	private final Consumer<Member> onPeer;

	private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();

	private final Map<Long, ConnectionSender<ClientMessage>> clients = new ConcurrentHashMap<>();

	private final AtomicLong lastClientId = new AtomicLong();

	private volatile boolean open;

	InboundConnections(TransportContext context, MemberFence fence, TransportListener listener,
			Consumer<Member> onPeer) {
		this.context = context;
		this.fence = fence;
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
					? this.unauthenticated.iterator().next() : null;
			this.unauthenticated.remove(oldest);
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
	 * Called when the remote end has proven that it knows the secret.
	 */
	void onAuthenticated(InboundConnection connection, ConnectionRole role, Introduction introduction)
			throws IOException {
		onHandshakeEnded(connection);
		Identity own = this.context.addressBook().identity();
		Identity other = introduction.identity();
		Refusal refusal = Identity.compare(own, other);
		if (refusal == null && role == ConnectionRole.PEER && other.memberId() >= 0) {
			refusal = locate(own, introduction);
		}
		// A client accepts any member, and learns from the handshake which one it reached
		if (refusal == null && role.isMember()) {
			refusal = Identity.compare(introduction.targetAddress(), introduction.expectedMemberId(), own.memberId(),
					own.memberCount());
		}
		if (refusal == null && role == ConnectionRole.PEER && !hasCapacityFor(other.memberId())) {
			refusal = new Refusal(Refusal.Reason.BUSY, "The limit of " + MAX_UNKNOWN_PEERS
					+ " connections from replicas of other epochs has been reached");
		}
		if (refusal != null) {
			this.context.refusals().inbound(other.memberId(), refusal);
			connection.refuse(refusal);
			if (role == ConnectionRole.PEER && refusal.reason() == Refusal.Reason.MEMBER_MISMATCH
					&& own.memberCount() > 0 && introduction.expectedMemberId() >= own.memberCount()) {
				// The peer expected a member that joined later at this address, so its
				// group is in a later epoch. Tell the replica about the peer despite the
				// refusal
				this.onPeer.accept(new Member(other.memberId(), other.address()));
			}
			return;
		}
		if (role.isMember() == (other.memberId() == TransportSettings.NO_MEMBER)) {
			throw new MalformedDataException(
					"member ID " + other.memberId() + " is invalid for a " + role + " connection");
		}
		switch (role) {
			case PROBE -> connection.accept();
			case CLIENT -> acceptClient(connection, this.fromClients);
			case JOINING -> acceptClient(connection, this.fromJoiningReplicas);
			case PEER -> admitPeer(connection, other);
		}
	}

	/**
	 * Tell the listener what a peer's connection shows about IDs and addresses.
	 * @return the refusal, if either end has moved
	 */
	private @Nullable Refusal locate(Identity own, Introduction introduction) {
		AddressBook book = this.context.addressBook();
		Identity other = introduction.identity();
		Member peer = other.member();
		boolean expected = introduction.expectedMemberId() == own.memberId();
		if (!book.peersMove()) {
			if (other.hasGroup() && !own.hasGroup() && (!expected || book.isRenumbered(peer))
					&& !peer.address().isEmpty()) {
				this.listener.onRenumbered(peer.address());
			}
			return (expected && !own.hasGroup() && book.isRenumbered(peer)) ? refuseIfKnownElsewhere(other) : null;
		}
		if (!expected || Header.differ(own.joined().id(), other.joined().id())) {
			return new Refusal(Refusal.Reason.NOT_THERE, "Expected member " + introduction.expectedMemberId() + " at "
					+ introduction.targetAddress() + ", but the process there does not run that member");
		}
		if (other.hasGroup() && peer.memberId() != own.memberId()) {
			this.listener.onPeerAddress(peer);
		}
		return refuseIfKnownElsewhere(other);
	}

	/**
	 * Accept a member only from the address at which this replica expects it, so that
	 * neither of two processes with one ID displaces or supersedes the other.
	 */
	private @Nullable Refusal refuseIfKnownElsewhere(Identity other) {
		AddressBook book = this.context.addressBook();
		Member peer = other.member();
		String known = book.describeAddress(peer.memberId());
		boolean same = known.equals(peer.address()) || this.fence.isKnown(peer.memberId(), other.processId());
		return (book.contains(peer.memberId()) && !same)
				? new Refusal(Refusal.Reason.NOT_THERE, "Member " + peer.memberId() + " is still known at " + known)
				: null;
	}

	private boolean hasCapacityFor(int memberId) {
		return this.context.addressBook().contains(memberId) || this.peers.containsKey(memberId)
				|| unknownPeers().size() < MAX_UNKNOWN_PEERS;
	}

	private void admitPeer(InboundConnection connection, Identity other) {
		this.fence.admit(other.memberId(), other.processId()).whenComplete((refusal, ex) -> {
			try {
				if (refusal.isPresent()) {
					connection.refuse(refusal.get());
				}
				else {
					acceptPeer(connection, other);
				}
			}
			catch (IOException sendFailure) {
				connection.cut(CloseStatus.SERVER_ERROR, "sending failed");
			}
		});
	}

	private void acceptPeer(InboundConnection connection, Identity other) throws IOException {
		int memberId = other.memberId();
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
