package dev.viewstamped.internal.io.transport;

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

import dev.viewstamped.internal.io.wire.MessageCodec;
import dev.viewstamped.internal.io.wire.PeerMessageCodec;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketHandler;

/**
 * Transport of a replica: its links to other members and to clients. It dials every other
 * member and receives on the links that it dialled; it sends on the links that it
 * accepted, which may come from any replica of the group. Who the others are, and who
 * this one is, may change. Links are best effort: what does not fit in a link's queue, or
 * was on a link that broke, is lost and counted.
 * <p>
 * {@link #send}, {@link #reply} and {@link #flush} belong to the loop, which calls one at
 * a time; the other methods may be called by any thread.
 */
public final class ReplicaTransport implements AutoCloseable {

	private static final Duration STRANGER_PERIOD = Duration.ofSeconds(5);

	private final TransportContext context;

	private final TransportListener listener;

	private final MemberFence fence;

	private final InboundConnections accepted;

	/** Whether this process is the member, by what peers have said last. */
	private final AtomicBoolean member = new AtomicBoolean();

	private final MessageCodec<PeerMessage> codec = new MessageCodec<>(PeerMessageCodec.types());

	private final PeerConnectors dialers;

	/**
	 * A transport that has not been started.
	 * @param settings what this process is
	 * @param addresses where the members are
	 * @param listener takes what is received
	 * @param random for jitter and challenges; must be unpredictable where a secret is
	 * set, and safe for use by several threads
	 * @param nanoTime a monotonic clock in nanoseconds
	 * @param threads creates the threads
	 */
	public ReplicaTransport(TransportSettings settings, MemberAddresses addresses, TransportListener listener,
			RandomGenerator random, LongSupplier nanoTime, GroupThreads threads) {
		this(settings, ProtocolRange.SPOKEN, addresses, listener, random, nanoTime, threads);
	}

	/**
	 * A transport that has not been started and speaks other versions of the protocol.
	 */
	ReplicaTransport(TransportSettings settings, ProtocolRange protocols, MemberAddresses addresses,
			TransportListener listener, RandomGenerator random, LongSupplier nanoTime, GroupThreads threads) {
		this.context = new TransportContext(settings, protocols, addresses, random, nanoTime, listener::onReadIdle,
				threads);
		this.listener = listener;
		MemberFence fence = new MemberFence(this.context.roster(), this::probe, this::onProcess);
		this.fence = fence;
		this.accepted = new InboundConnections(this.context, fence, listener, this::onPeer);
		DialListener dialListener = new DialListener();
		this.dialers = new PeerConnectors(this.context,
				(memberId) -> dialer(memberId, () -> this.context.roster().address(memberId), dialListener),
				(stranger) -> dialer(stranger.memberId(), () -> addresses.base(stranger.address()),
						Connector.Listener.NOBODY));
	}

	/**
	 * The handler of {@code <path>/peer}.
	 * @return the handler
	 */
	public WebSocketHandler peerHandler() {
		return new ConnectionHandler(this.context, () -> this.accepted.begin(false));
	}

	/**
	 * The handler of {@code <path>/client}.
	 * @return the handler
	 */
	public WebSocketHandler clientHandler() {
		return new ConnectionHandler(this.context, () -> this.accepted.begin(true));
	}

	/**
	 * Begin to dial. Links are accepted from here on.
	 */
	public void start() {
		this.accepted.open();
		this.dialers.start();
		this.context.every(STRANGER_PERIOD, () -> {
			this.accepted.strangers().forEach(this.listener::onStranger);
			this.dialers.expire();
		});
	}

	/**
	 * Be another member, or another life of the member, from now on. All links are made
	 * anew. With {@link TransportSettings#NO_MEMBER} nobody is dialled, and no link of
	 * another replica is accepted. Does not block.
	 * @param memberId the member id
	 * @param address where others reach this process, as the group knows it
	 * @param boot identity of the life: random, never used by another one
	 */
	public void become(int memberId, String address, UUID boot) {
		this.context.roster().become(memberId, address, boot);
		this.member.set(false);
		this.dialers.follow();
		reset();
	}

	/**
	 * Have links to these replicas from now on, instead of those that there were before;
	 * at first the other members of the first configuration. Where members of the first
	 * configuration are is asked at each dial nevertheless. Does not block.
	 * @param others the other replicas
	 * @param former ids of those among them that take no part in the group any more: once
	 * their links are lost, these are dialled rarely
	 */
	public void exchangeWith(List<Member> others, Set<Integer> former) {
		this.context.roster().others(others, former);
		this.fence.forgetOthers();
		this.dialers.follow();
	}

	/**
	 * Have links to these replicas from now on, all of which take part in the group.
	 * @param others the other replicas
	 */
	public void exchangeWith(List<Member> others) {
		exchangeWith(others, Set.of());
	}

	/**
	 * Also receive from a replica that is not among the others, until they change, or for
	 * some seconds after the last call. Does not block.
	 * @param stranger the replica; one without an address is not dialled
	 */
	public void listenTo(Member stranger) {
		if (!this.context.roster().contains(stranger.memberId())) {
			this.dialers.listenTo(stranger);
		}
	}

	/**
	 * Speak only this version of the protocol and later ones with members from now on:
	 * the group has agreed on it. Links to older processes end, and both ends say why. An
	 * older client can go on. Does not block.
	 * @param protocol the version
	 */
	public void require(int protocol) {
		this.context.require(protocol);
	}

	/**
	 * Queue a message for another member, or drop it. Never blocks or throws.
	 * @param memberId the member
	 * @param message the message
	 */
	public void send(int memberId, PeerMessage message) {
		offer(this.accepted.peer(memberId), message);
	}

	/**
	 * Queue a message for a client, or drop it. Never blocks or throws.
	 * @param link the link that the client's message came from
	 * @param message the message
	 */
	public void reply(long link, ClientMessage message) {
		offer(this.accepted.client(link), message);
	}

	/**
	 * Let everything queued go out. Called at the end of a batch.
	 */
	public void flush() {
		this.context.flush();
	}

	/**
	 * Drop all links with everything queued on them and dial anew, by name. Once this
	 * returns, nothing that came on the old links reaches the listener. Does not block.
	 */
	public void reset() {
		this.context.cutAll("reset");
		this.dialers.all().forEach((dialer) -> dialer.redial("reset"));
	}

	/**
	 * The links to the other members, by member id.
	 * @return a report of each
	 */
	public List<ConnectionReport> links() {
		return this.dialers.all().stream().map(this::report).toList();
	}

	/**
	 * What has been counted since the start.
	 * @return the counters
	 */
	public TransportCounters counters() {
		return this.context.meter().counters();
	}

	/**
	 * What peers' handshakes say against this member's configuration or theirs.
	 * @return the condition; {@code null} while there is none
	 */
	public @Nullable Condition condition() {
		return this.context.refusals().current();
	}

	/**
	 * Close all links, within a bounded time.
	 */
	@Override
	public void close() {
		this.dialers.close();
		this.context.close();
	}

	private <M extends Message> void offer(@Nullable ConnectionSender<M> link, M message) {
		if (link == null) {
			this.context.meter().dropped(1);
		}
		else {
			link.offer(message);
		}
	}

	private Connector dialer(int memberId, Supplier<@Nullable URI> base, Connector.Listener dialListener) {
		return new Connector(this.context, ConnectionRole.PEER, memberId, base, this::receive, dialListener);
	}

	private void receive(OutboundConnection conversation, Identity other) {
		int memberId = other.memberId();
		MessageCodec<PeerMessage> spoken = this.codec.of(conversation.version());
		conversation.establish((frame) -> {
			List<PeerMessage> messages = spoken.read(frame);
			for (PeerMessage message : messages) {
				if (message.header().from() != memberId) {
					throw new MalformedDataException("member " + memberId + " sent a message that names member "
							+ message.header().from() + " as its sender");
				}
			}
			conversation.deliver(messages, this.listener::onPeerMessage);
		}, () -> {
		});
	}

	private ConnectionReport report(Connector dialer) {
		boolean connected = this.accepted.peer(dialer.memberId()) != null;
		ConnectionReport report = dialer.report(dialer.memberId(), connected);
		return (connected || report.problem() != null) ? report : new ConnectionReport(report.memberId(),
				report.address(), false, "has not connected to this member yet");
	}

	/**
	 * Ask which process answers at a member's address now.
	 */
	private CompletableFuture<Identity> probe(int memberId) {
		URI base = this.context.roster().address(memberId);
		if (base == null) {
			return CompletableFuture.failedFuture(ConnectFailedException.of("address not known yet"));
		}
		OutboundConnection conversation = new OutboundConnection(this.context, ConnectionRole.PROBE, memberId,
				MemberAddresses.hostAndPort(base), (self, other) -> self.cut(CloseStatus.NORMAL, "probe"));
		Duration timeout = this.context.settings().dialTimeout().dividedBy(2);
		this.context.thread("probe-" + memberId, () -> conversation.dial(base, timeout)).start();
		return conversation.outcome();
	}

	private void onProcess(int memberId, UUID boot) {
		this.accepted.endUnless(memberId, boot);
		this.dialers.of(memberId).ifPresent((dialer) -> dialer.redialUnless(boot));
	}

	private void onPeer(Member member) {
		if (this.context.roster().contains(member.memberId())) {
			// It lives
			this.dialers.of(member.memberId()).ifPresent(Connector::hurry);
		}
		else {
			this.listener.onStranger(member);
		}
	}

	/**
	 * Learns from how dials of peers end.
	 */
	private final class DialListener implements Connector.Listener {

		@Override
		public void onAnswer(int memberId, UUID boot) {
			ReplicaTransport.this.member.set(true);
			ReplicaTransport.this.fence.answered(memberId, boot);
		}

		@Override
		public void onFailure(int memberId, @Nullable Refusal refusal) {
			// A process that never was the member has a wrong member id
			if (refusal != null && refusal.reason() == Refusal.Reason.DUPLICATE_MEMBER
					&& ReplicaTransport.this.member.getAndSet(false)) {
				ReplicaTransport.this.listener
					.onSuperseded("A newer process has replaced this member. " + refusal.text());
			}
		}

		@Override
		public void onGone(int memberId) {
			ReplicaTransport.this.listener.onPeerGone(memberId);
		}

	}

}
