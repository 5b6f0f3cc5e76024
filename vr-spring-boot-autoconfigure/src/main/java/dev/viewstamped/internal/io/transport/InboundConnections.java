package dev.viewstamped.internal.io.transport;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import dev.viewstamped.internal.io.transport.HandshakeFrames.Introduction;
import dev.viewstamped.internal.io.wire.ClientMessageCodec;
import dev.viewstamped.internal.io.wire.MessageCodec;
import dev.viewstamped.internal.io.wire.MessageCodec.WireFormat;
import dev.viewstamped.internal.io.wire.PeerMessageCodec;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Member;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;

/**
 * Admits and tracks a replica's inbound connections: one from each other member, used
 * only to send to that member, and one from each client, used in both directions. Limits
 * the number of unauthenticated connections.
 */
final class InboundConnections {

	private static final Log logger = LogFactory.getLog(InboundConnections.class);

	private static final int MAX_UNPROVEN = 64;

	private static final int MAX_CLIENTS = 256;

	private static final int MAX_STRANGERS = 64;

	private final TransportContext context;

	private final MemberFence fence;

	private final TransportListener listener;

	private final MessageCodec<PeerMessage> peerCodec = new MessageCodec<>(PeerMessageCodec.types());

	private final MessageCodec<ClientMessage> clientCodec = new MessageCodec<>(ClientMessageCodec.types());

	private final MessageCodec<ClientMessage> fromClients = new MessageCodec<>(typesFrom(ConnectionRole.CLIENT));

	private final MessageCodec<ClientMessage> fromNewcomers = new MessageCodec<>(typesFrom(ConnectionRole.NEWCOMER));

	/** Unauthenticated connections, oldest first. */
	private final Set<Connection> unproven = new LinkedHashSet<>();

	private final Consumer<Member> onPeer;

	private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();

	private final Map<Long, ConnectionSender<ClientMessage>> clients = new ConcurrentHashMap<>();

	private final AtomicLong lastClient = new AtomicLong();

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
	@Nullable Connection begin(boolean clientEndpoint) {
		if (!this.open || this.context.isClosed()) {
			return null;
		}
		InboundConnection conversation = new InboundConnection(this.context, this, clientEndpoint);
		Connection oldest = add(conversation);
		if (oldest != null) {
			oldest.abandon("evicted by a newer connection");
		}
		this.context.add(conversation);
		return conversation;
	}

	private @Nullable Connection add(InboundConnection conversation) {
		synchronized (this.unproven) {
			Connection oldest = (this.unproven.size() >= MAX_UNPROVEN) ? this.unproven.iterator().next() : null;
			this.unproven.remove(oldest);
			this.unproven.add(conversation);
			return oldest;
		}
	}

	@Nullable ConnectionSender<PeerMessage> peer(int memberId) {
		Peer peer = this.peers.get(memberId);
		return (peer != null) ? peer.link() : null;
	}

	/**
	 * Return the connected peers that are not in the address book.
	 */
	List<Member> strangers() {
		Set<Integer> expected = this.context.roster().others();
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
	void endUnless(int memberId, UUID boot) {
		Peer peer = this.peers.get(memberId);
		if (peer != null && !peer.boot().equals(boot)) {
			peer.link()
				.conversation()
				.cut(CloseStatus.POLICY_VIOLATION, "a different process is now member " + memberId);
		}
	}

	/**
	 * Called when a connection is closed or authenticated.
	 */
	void settled(InboundConnection conversation) {
		synchronized (this.unproven) {
			this.unproven.remove(conversation);
		}
	}

	/**
	 * Called when the remote end has proven that it knows the secret.
	 */
	void proven(InboundConnection conversation, ConnectionRole role, Introduction introduction) throws IOException {
		settled(conversation);
		Identity own = this.context.roster().identity();
		Identity other = introduction.identity();
		Refusal refusal = Identity.compare(own, other);
		// A client accepts any member, and learns from the handshake which one it reached
		if (refusal == null && role.isMember()) {
			refusal = Identity.compare(introduction.dialled(), introduction.expectedMemberId(), own.memberId(),
					own.memberCount());
		}
		if (refusal == null && role == ConnectionRole.PEER && !hasRoomFor(other.memberId())) {
			refusal = new Refusal(Refusal.Reason.BUSY,
					"The limit of " + MAX_STRANGERS + " connections from replicas of other epochs has been reached");
		}
		if (refusal != null) {
			this.context.refusals().accepted(other.memberId(), refusal);
			conversation.refuse(refusal);
			if (role == ConnectionRole.PEER && refusal.reason() == Refusal.Reason.MEMBER_MISMATCH
					&& own.memberCount() > 0 && introduction.expectedMemberId() >= own.memberCount()) {
				// The group knows this address under a later member ID
				this.onPeer.accept(new Member(other.memberId(), other.address()));
			}
			return;
		}
		if (role.isMember() == (other.memberId() == TransportSettings.NO_MEMBER)) {
			throw new MalformedDataException(
					"member ID " + other.memberId() + " is invalid for a " + role + " connection");
		}
		switch (role) {
			case PROBE -> conversation.accept();
			case CLIENT -> acceptClient(conversation, this.fromClients);
			case NEWCOMER -> acceptClient(conversation, this.fromNewcomers);
			case PEER -> admitPeer(conversation, other);
		}
	}

	private boolean hasRoomFor(int memberId) {
		return this.context.roster().contains(memberId) || this.peers.containsKey(memberId)
				|| strangers().size() < MAX_STRANGERS;
	}

	private void admitPeer(InboundConnection conversation, Identity other) {
		this.fence.admit(other.memberId(), other.boot()).whenComplete((refusal, ex) -> {
			try {
				if (refusal.isPresent()) {
					conversation.refuse(refusal.get());
				}
				else {
					acceptPeer(conversation, other);
				}
			}
			catch (IOException sendFailure) {
				conversation.cut(CloseStatus.SERVER_ERROR, "sending failed");
			}
		});
	}

	private void acceptPeer(InboundConnection conversation, Identity other) throws IOException {
		int memberId = other.memberId();
		ConnectionSender<PeerMessage> link = new ConnectionSender<>(conversation,
				this.peerCodec.of(conversation.version()), this.context.settings().maxFrameBytes(),
				Integer.toString(memberId));
		conversation.accept();
		link.start();
		Peer peer = new Peer(link, other.boot(), new Member(memberId, other.address()));
		Peer before = this.peers.put(memberId, peer);
		conversation.establish(null, () -> endPeer(memberId, peer));
		this.context.refusals().accepted(memberId, null);
		if (before != null) {
			before.link().conversation().cut(CloseStatus.NORMAL, "replaced by a newer connection");
		}
		else {
			logger.debug("Started sending to member " + memberId);
		}
		this.onPeer.accept(peer.member());
	}

	private void endPeer(int memberId, Peer peer) {
		peer.link().close();
		if (this.peers.remove(memberId, peer)) {
			logger.debug("Stopped sending to member " + memberId);
		}
	}

	private void acceptClient(InboundConnection conversation, MessageCodec<ClientMessage> taken) throws IOException {
		if (this.clients.size() >= MAX_CLIENTS) {
			conversation.refuse(new Refusal(Refusal.Reason.BUSY,
					"The limit of " + MAX_CLIENTS + " client connections has been reached"));
			return;
		}
		long id = this.lastClient.incrementAndGet();
		ConnectionSender<ClientMessage> link = new ConnectionSender<>(conversation,
				this.clientCodec.of(conversation.version()), this.context.settings().maxFrameBytes(), "client-" + id);
		this.clients.put(id, link);
		MessageCodec<ClientMessage> received = taken.of(conversation.version());
		conversation.establish((frame) -> {
			List<ClientMessage> messages = received.read(frame);
			conversation.deliver(messages, (message) -> this.listener.onClientMessage(id, message));
		}, () -> endClient(id, link));
		conversation.accept();
		link.start();
	}

	/**
	 * Return the messages that a replica accepts from a client or a joining replica. Only
	 * a joining replica may ask to join, and operator requests come only from members.
	 */
	private static List<WireFormat<? extends ClientMessage>> typesFrom(ConnectionRole role) {
		Set<Class<? extends ClientMessage>> taken = (role == ConnectionRole.NEWCOMER)
				? Set.of(LocateGroup.class, Join.class)
				: Set.of(Request.class, QueryRequest.class, LocatePrimary.class, LocateGroup.class);
		return ClientMessageCodec.types().stream().filter((type) -> taken.contains(type.type())).toList();
	}

	private void endClient(long id, ConnectionSender<ClientMessage> link) {
		link.close();
		if (this.clients.remove(id, link)) {
			this.listener.onClientClosed(id);
		}
	}

	private record Peer(ConnectionSender<PeerMessage> link, UUID boot, Member member) {

	}

}
