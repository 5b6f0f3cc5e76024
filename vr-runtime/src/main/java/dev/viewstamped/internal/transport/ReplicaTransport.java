package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.handshake.Handshake;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.handshake.Refusal;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.http.SocketExchange;
import dev.viewstamped.internal.wire.MessageCodec;
import dev.viewstamped.internal.wire.PeerMessageCodec;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketHandler;

/**
 * Transport of a replica, which manages its connections to other members and to clients.
 * It connects to every other member and receives on those outbound connections. It sends
 * on inbound connections, which may come from any replica of the group. Both the set of
 * peers and the local identity may change. Delivery is best effort: a message that does
 * not fit into a connection's queue, or whose connection breaks, is dropped and counted.
 * <p>
 * {@link #send}, {@link #reply} and {@link #flush} must be called by the event loop, one
 * call at a time. The other methods may be called by any thread.
 */
public final class ReplicaTransport implements AutoCloseable {

	private static final Duration UNKNOWN_PEER_PERIOD = Duration.ofSeconds(5);

	private final TransportContext context;

	private final TransportListener listener;

	private final InboundConnections inbound;

	/** Whether a peer has accepted this process under its current member ID. */
	private final AtomicBoolean member = new AtomicBoolean();

	private final MessageCodec<PeerMessage> codec = new MessageCodec<>(PeerMessageCodec.types());

	private final PeerConnectors connectors;

	/**
	 * Create a transport that has not been started.
	 * @param selector the selector of the event loop that serves the sockets
	 * @param random the source of jitter and challenges, which must be thread-safe and,
	 * if a secret is set, unpredictable
	 */
	public ReplicaTransport(TransportSettings settings, MemberAddresses addresses, TransportListener listener,
			SocketSelector selector, RandomGenerator random, LongSupplier nanoTime, GroupThreads threads) {
		this(settings, ProtocolRange.SUPPORTED, addresses, listener, selector, random, nanoTime, threads);
	}

	ReplicaTransport(TransportSettings settings, ProtocolRange protocols, MemberAddresses addresses,
			TransportListener listener, SocketSelector selector, RandomGenerator random, LongSupplier nanoTime,
			GroupThreads threads) {
		this.context = new TransportContext(settings, protocols, addresses, random, nanoTime, selector, threads);
		this.listener = listener;

		this.inbound = new InboundConnections(this.context, this::probe, listener, this::onPeer);
		ConnectListener connectListener = new ConnectListener();
		this.connectors = new PeerConnectors(this.context,
				(memberId) -> connector(memberId, () -> this.context.addressBook().address(memberId), connectListener),
				(unknownPeer) -> connector(unknownPeer.memberId(), () -> addresses.base(unknownPeer.address()),
						Connector.Listener.NONE));
	}

	/**
	 * Return the handler for {@code <path>/peer}.
	 */
	public WebSocketHandler peerHandler() {
		return handler(false);
	}

	/**
	 * Return the handler for {@code <path>/client}.
	 */
	public WebSocketHandler clientHandler() {
		return handler(true);
	}

	/**
	 * Upgrade a request for the peer or client endpoint on the replica's own port.
	 */
	public void upgrade(SocketExchange exchange, boolean clientEndpoint) throws IOException {
		handler(clientEndpoint).upgrade(exchange);
	}

	private ConnectionHandler handler(boolean clientEndpoint) {
		return new ConnectionHandler(this.context, () -> this.inbound.register(clientEndpoint));
	}

	public Probes probes() {
		return new Probes(this.context);
	}

	/**
	 * Refuse connections with replicas that use a different DNS name for discovery.
	 * @param name the fully qualified name under which this replica discovers the others
	 */
	public void setInstallation(String name) {
		this.context.addressBook().setInstallation(name);
	}

	/**
	 * Adopt the configured members, and whether peers may change their addresses. Call
	 * this before the start.
	 */
	public void identifyPeersAs(ReplicaOptions options) {
		this.context.addressBook()
			.configure(options.start().configuration().members().stream().map(Member::address).toList(),
					options.policy().identifiesByDirectory());
	}

	/**
	 * Name the replica's group in later handshakes.
	 */
	public void setGroup(Identity.Group group) {
		this.context.addressBook().setGroup(group);
	}

	public void start() {
		this.inbound.open();
		this.connectors.start();
		this.context.every(UNKNOWN_PEER_PERIOD, () -> {
			this.inbound.unknownPeers().forEach(this.listener::onUnknownPeer);
			this.connectors.expire();
		});
	}

	/**
	 * Assume the identity of another member, or of a new incarnation of the same member.
	 * All connections are re-established. With {@link TransportSettings#NO_MEMBER}, the
	 * transport neither connects to other replicas nor accepts their connections. Does
	 * not block.
	 * @param address the address of this process as known to the group
	 * @param processId a random, unique ID of the incarnation
	 */
	public void assumeIdentity(int memberId, String address, UUID processId) {
		this.context.addressBook().assumeIdentity(memberId, address, processId);
		this.member.set(false);
		this.connectors.reconcile();
		reset();
	}

	/**
	 * Replace the set of peers, which initially consists of the other members of the
	 * initial configuration. The addresses of those initial members are still looked up
	 * on every connect attempt. Does not block.
	 * @param others the other replicas
	 * @param former the IDs of those replicas that no longer take part in the group. Once
	 * their connections are lost, they are retried only rarely
	 */
	public void setPeers(List<Member> others, Set<Integer> former) {
		List<Integer> moved = this.context.addressBook().others(others, former);

		this.connectors.reconcile();
		moved.forEach((id) -> this.connectors.of(id).ifPresent((it) -> it.reconnect("the member has moved")));
	}

	/**
	 * Replace the set of peers, none of which is a former member of the group.
	 */
	public void setPeers(List<Member> others) {
		setPeers(others, Set.of());
	}

	/**
	 * Temporarily also receive from a replica that is not a known peer. This lasts until
	 * the set of peers changes, or for several seconds after the last call. Does not
	 * block.
	 * @param unknownPeer the replica; ignored if it has no address
	 */
	public void listenTo(Member unknownPeer) {
		if (!this.context.addressBook().contains(unknownPeer.memberId())) {
			this.connectors.listenTo(unknownPeer);
		}
	}

	/**
	 * Require members to use at least the protocol version that the group has agreed on.
	 * Connections to older processes are closed, and both ends report the reason. Older
	 * clients are not affected. Does not block.
	 */
	public void requireProtocol(int protocol) {
		this.context.requireProtocol(protocol);
	}

	/**
	 * Queue a message for another member, or drop it. Never blocks or throws.
	 */
	public void send(int memberId, PeerMessage message) {
		offer(this.inbound.peer(memberId), message);
	}

	/**
	 * Queue a message for a client, or drop it. Never blocks or throws.
	 * @param connection the ID of the connection on which the client's message arrived
	 */
	public void reply(long connection, ClientMessage message) {
		offer(this.inbound.client(connection), message);
	}

	/**
	 * Send all queued messages. Called at the end of a batch.
	 */
	public void flush() {
		this.context.flush();
	}

	/**
	 * Drop all connections, including their queued messages, and reconnect after
	 * resolving the host names again. Once this method returns, no message from the old
	 * connections reaches the listener. Does not block.
	 */
	public void reset() {
		this.context.disconnectAll("reset");
		this.connectors.all().forEach((connector) -> connector.reconnect("reset"));
	}

	/**
	 * Return the state of the connections to the other members, ordered by member ID.
	 */
	public List<ConnectionReport> connections() {
		return this.connectors.all().stream().map(this::report).toList();
	}

	public TransportCounters counters() {
		return this.context.meter().counters();
	}

	/**
	 * Return any misconfiguration of this member or its peers that the handshakes
	 * revealed.
	 * @return the condition, or {@code null} if there is none
	 */
	public @Nullable Condition condition() {
		return this.context.refusals().current();
	}

	/**
	 * Close all connections within a bounded time.
	 */
	@Override
	public void close() {
		this.connectors.close();
		this.context.close();
	}

	private <M extends Message> void offer(@Nullable ConnectionSender<M> connection, M message) {
		if (connection == null) {
			this.context.meter().dropped(1);
		}
		else {
			connection.offer(message);
		}
	}

	private Connector connector(int memberId, Supplier<@Nullable URI> base, Connector.Listener connectListener) {
		return new Connector(this.context, ConnectionRole.PEER, memberId, base, this::receive, connectListener);
	}

	private void receive(OutboundConnection connection, Identity other) {
		int memberId = other.memberId();
		MessageCodec<PeerMessage> versionedCodec = this.codec.of(connection.version());
		connection.establish((frame) -> {
			List<PeerMessage> messages = versionedCodec.read(frame);
			for (PeerMessage message : messages) {
				if (message.header().from() != memberId) {
					throw new MalformedDataException("member " + memberId + " sent a message that names member "
							+ message.header().from() + " as its sender");
				}
			}
			connection.deliver(messages, this.listener::onPeerMessage);
		}, () -> {
		});
	}

	private ConnectionReport report(Connector connector) {
		boolean connected = this.inbound.peer(connector.memberId()) != null;
		ConnectionReport report = connector.report(connector.memberId(), connected);
		return (connected || report.problem() != null) ? report : new ConnectionReport(report.memberId(),
				report.address(), false, "has not connected to this member yet");
	}

	/**
	 * Find out which process currently responds at a member's address.
	 */
	private CompletableFuture<UUID> probe(int memberId) {
		URI base = this.context.addressBook().address(memberId);
		if (base == null) {
			return CompletableFuture.failedFuture(ConnectFailedException.of("address not known yet"));
		}
		OutboundConnection connection = new OutboundConnection(this.context, ConnectionRole.PROBE, memberId,
				MemberAddresses.hostAndPort(base), (self, _) -> self.cut(CloseStatus.NORMAL, "probe"));
		Duration timeout = this.context.settings().connectTimeout().dividedBy(2);
		this.context.thread("probe-" + memberId, () -> {
			try (ConnectAttempts attempts = new ConnectAttempts(this.context, ConnectionRole.PROBE)) {
				connection.connect(base, timeout, attempts);
			}
			catch (OutOfMemoryError _) {
				connection.fail(ConnectFailedException.of("out of memory"));
			}
		}).start();
		return connection.outcome().thenApply((responder) -> {
			onProcess(memberId, responder.processId());
			return responder.processId();
		});
	}

	private void onProcess(int memberId, UUID processId) {
		if (this.context.addressBook().recordProcess(memberId, processId)) {
			this.inbound.closeUnlessFrom(memberId, processId);
			this.connectors.of(memberId).ifPresent((connector) -> connector.ensureConnectedTo(processId));
		}
	}

	private void onPeer(Member member) {
		if (this.context.addressBook().contains(member.memberId())) {
			// The peer is alive, so connect to it without delay
			this.connectors.of(member.memberId()).ifPresent(Connector::expedite);
		}
		else {
			this.listener.onUnknownPeer(member);
		}
	}

	/**
	 * Handles the outcome of connect attempts to peers.
	 */
	private final class ConnectListener implements Connector.Listener {

		@Override
		public void onConnected(int memberId, UUID processId) {
			ReplicaTransport.this.member.set(true);
			onProcess(memberId, processId);
		}

		@Override
		public void onFailure(int memberId, @Nullable Refusal refusal) {
			// Another process holds this member ID. Report this process as superseded
			// only if a peer accepted it earlier; otherwise the ID is just misconfigured
			if (refusal != null && Handshake.supersedes(refusal, ReplicaTransport.this.context.addressBook().identity())
					&& ReplicaTransport.this.member.getAndSet(false)) {
				ReplicaTransport.this.listener
					.onSuperseded("A newer process has replaced this member. " + refusal.message());
			}
		}

		@Override
		public void onGone(int memberId) {
			ReplicaTransport.this.listener.onPeerGone(memberId);
		}

		@Override
		public void onClosed(int memberId) {
			ReplicaTransport.this.listener.onPeerClosed(memberId);
		}

	}

}
