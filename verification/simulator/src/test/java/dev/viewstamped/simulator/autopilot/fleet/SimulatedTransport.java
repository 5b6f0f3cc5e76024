package dev.viewstamped.simulator.autopilot.fleet;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.handshake.Handshake;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.handshake.KnownPeers;
import dev.viewstamped.internal.protocol.handshake.Refusal;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.simulator.PolicyCoverage;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;

/**
 * The connections of one {@link Instance} to its peers. Like the real transport, it
 * decides nothing: it opens a connection to each peer, carries out the verdicts of the
 * production {@link Handshake}, and retries. A connection then outlives partitions and
 * changes of the group, until one end closes it or it has been silent for too long.
 */
public final class SimulatedTransport {

	private static final long HANDSHAKE_NANOS = SECOND / 1000;

	private static final long PROBE_TIMEOUT_NANOS = 5 * SECOND / 2;

	private static final long SILENCE_NANOS = 14 * SECOND;

	private static final long MIN_BACKOFF_NANOS = SECOND / 10;

	private static final long MAX_BACKOFF_NANOS = SECOND / 2;

	private static final long MAX_FORMER_BACKOFF_NANOS = 30 * SECOND;

	private static final long UNKNOWN_PEER_TTL_NANOS = 12 * SECOND;

	private static final int UNKNOWN_PEER_PERIOD_SECONDS = 5;

	private final Fleet fleet;

	private final Instance instance;

	private final String name;

	private final SplittableRandom random;

	/** The connectors to the known peers, on whose connections this process receives. */
	private final SortedMap<Integer, Connector> connectors = new TreeMap<>();

	private final Map<Member, Connector> temporary = new LinkedHashMap<>();

	/** The connections that peers have opened, on which this process sends. */
	private final SortedMap<Integer, Connection> inbound = new TreeMap<>();

	private KnownPeers known;

	private Set<Integer> former = Set.of();

	/** This process, with an address once it has assumed an ID. */
	private Member self;

	private UUID processId;

	private Identity.Group group = Identity.Group.NONE;

	/** Whether a peer has accepted this process under its current ID. */
	private boolean accepted;

	SimulatedTransport(Fleet fleet, Instance instance, ReplicaOptions settings, int memberId) {
		this.fleet = fleet;
		this.instance = instance;
		this.name = fleet.template().name;
		this.random = new SplittableRandom(settings.start().processId().getLeastSignificantBits());
		this.self = new Member(memberId, "");
		this.processId = settings.start().processId();
		List<Member> members = (memberId != Node.NO_MEMBER) ? settings.start().configuration().members() : List.of();
		this.known = KnownPeers.atStart(memberId, members.stream().map(Member::address).toList(),
				settings.policy().identifiesByDirectory());
	}

	void start() {
		reconcile();
		sweep(0);
	}

	void assumeIdentity(int memberId, UUID process) {
		this.self = new Member(memberId, this.instance.advertisedAddress());
		this.processId = process;
		this.known = this.known.without(memberId);
		this.accepted = false;
		reconcile();
		reset();
	}

	void setGroup(Identity.Group joined) {
		this.group = joined;
	}

	void setPeers(List<Member> peers, Set<Integer> formerIds) {
		KnownPeers before = this.known;
		this.known = before.withPeers(this.self, peers, (peer) -> !peer.address().isEmpty());
		this.former = formerIds;
		reconcile();
		this.known.movedSince(before).forEach((id) -> connector(id).ifPresent(Connector::reconnect));
	}

	public void listenTo(Member peer) {
		if (!this.known.ids().contains(peer.memberId()) && !peer.address().isEmpty()) {
			Connector connector = this.temporary.computeIfAbsent(peer,
					(it) -> new Connector(it.memberId(), it.address()));
			connector.wantedNanos = this.fleet.nowNanos();
		}
	}

	/** Close all connections. A running process opens its own again at once. */
	public void reset() {
		List.copyOf(this.inbound.values()).forEach(this::cut);
		this.connectors.values().forEach(Connector::reconnect);
		this.temporary.values().forEach(Connector::reconnect);
	}

	/** Return the open connection on which messages for a member are sent, if any. */
	@Nullable Connection connectionTo(int memberId) {
		Connection connection = this.inbound.get(memberId);
		return (connection != null && connection.isOpenAtReceiver()) ? connection : null;
	}

	/** Return whether this process sends its messages for another's ID to that one. */
	public boolean sendsTo(Instance other) {
		Connection connection = connectionTo(other.memberId());
		return connection != null && connection.receiver() == other;
	}

	Set<Integer> peers() {
		return this.known.ids();
	}

	/** Return the address at which this process looks for a peer, if it is one. */
	@Nullable String addressOf(int memberId) {
		return peers().contains(memberId) ? this.known.address(memberId) : null;
	}

	/** Return the instance at an address, if it accepts this process for joining. */
	@Nullable Instance connectToJoin(String address) {
		SimulatedTransport other = reach(address);
		return (other != null && other
			.decide(ConnectionRole.JOINING, new Handshake.Introduction(identity(Node.NO_MEMBER), 0, address))
			.refusal() == null) ? other.instance : null;
	}

	private Identity identity() {
		return identity(this.self.memberId());
	}

	private Identity identity(int memberId) {
		return new Identity(this.name, memberId, this.processId, this.known.listed().size(),
				String.join(",", this.known.listed()), this.instance.advertisedAddress(),
				this.instance.prober().discovery().installation(), this.known.movable(), this.group);
	}

	private Handshake.Verdict decide(ConnectionRole role, Handshake.Introduction other) {
		return record(Handshake.decide(this.known, identity(), role, other));
	}

	private Handshake.Verdict record(Handshake.Verdict verdict) {
		PolicyCoverage.reach(verdict.rule());
		verdict.hints().forEach(PolicyCoverage::reach);
		this.fleet.note("HANDSHAKE_" + verdict.rule());
		return verdict;
	}

	private void onIntroduction(Handshake.Introduction introduction, Consumer<Handshake.Verdict> answer) {
		Identity other = introduction.identity();
		Handshake.Verdict verdict = decide(ConnectionRole.PEER, introduction);
		for (Handshake.Hint hint : verdict.hints()) {
			switch (hint) {
				case ADDRESS -> this.instance.process().input((replica) -> replica.onAddress(other.member()));
				case RENUMBERED -> after(0,
						() -> this.instance.process().command((node) -> node.onRenumbered(other.member().address())));
				case LATER_EPOCH -> onPeer(other.member());
			}
		}
		if (verdict.rule() == Handshake.Rule.PROBE) {
			probe(other.memberId(),
					(responder) -> answer.accept(record(Handshake.afterProbe(this.known, other, responder))));
		}
		else {
			answer.accept(verdict);
		}
	}

	private void probe(int memberId, Consumer<@Nullable UUID> result) {
		String address = this.known.address(memberId);
		SimulatedTransport other = reach(address);
		boolean responds = other != null
				&& other.decide(ConnectionRole.PROBE, new Handshake.Introduction(identity(), memberId, address))
					.refusal() == null;
		UUID responder = (other != null && responds) ? other.processId : null;
		after((other != null || this.fleet.endpoints().refuses(this.instance, address)) ? HANDSHAKE_NANOS
				: PROBE_TIMEOUT_NANOS, () -> {
					if (responder != null) {
						onProcess(memberId, responder);
					}
					result.accept(responder);
				});
	}

	private void accept(Connection connection) {
		Connection previous = this.inbound.put(connection.initiator.memberId(), connection);
		if (previous != null) {
			cut(previous);
		}
		onPeer(connection.initiator.member());
	}

	private void onPeer(Member peer) {
		if (this.known.ids().contains(peer.memberId())) {
			connector(peer.memberId()).ifPresent(Connector::expedite);
		}
		else {
			reportUnknown(peer);
		}
	}

	private void reportUnknown(Member peer) {
		after(0, () -> this.instance.process().input((replica) -> replica.onUnknownPeer(peer)));
	}

	/** Close the connections with any other process that has been the same member. */
	private void onProcess(int memberId, UUID responder) {
		if (!this.known.hasResponded(memberId, responder)) {
			this.known = this.known.withProcess(memberId, responder);
			Connection sending = this.inbound.get(memberId);
			if (sending != null && !sending.initiator.processId().equals(responder)) {
				cut(sending);
			}
			connector(memberId).ifPresent((it) -> it.ensureConnectedTo(responder));
		}
	}

	/** Close an inbound connection. Its other end notices that only if packets arrive. */
	private void cut(Connection connection) {
		this.inbound.remove(connection.initiator.memberId(), connection);
		if (connection.isOpenAtReceiver()
				&& !this.fleet.packets().isBlocked(this.instance.host(), connection.receiver().host())) {
			connection.connector.retry();
		}
	}

	private void reconcile() {
		Set<Integer> wanted = (this.self.memberId() != Node.NO_MEMBER) ? this.known.ids() : Set.of();
		this.connectors.values().removeIf((it) -> it.closeIf(!wanted.contains(it.memberId)));
		this.temporary.values().removeIf((it) -> it.closeIf(true));
		wanted.forEach((id) -> this.connectors.computeIfAbsent(id, (it) -> new Connector(id, null)));
	}

	private void sweep(int second) {
		this.connectors.values().forEach(Connector::retryIfSilent);
		this.temporary.values().forEach(Connector::retryIfSilent);
		this.inbound.values().removeIf((it) -> !it.isOpenAtReceiver());
		if (second % UNKNOWN_PEER_PERIOD_SECONDS == 0) {
			this.inbound.values()
				.stream()
				.map((it) -> it.initiator.member())
				.filter((peer) -> !this.known.ids().contains(peer.memberId()))
				.forEach(this::reportUnknown);
			this.temporary.values()
				.removeIf((it) -> it.closeIf(this.fleet.nowNanos() - it.wantedNanos > UNKNOWN_PEER_TTL_NANOS));
		}
		after(SECOND, () -> sweep(second + 1));
	}

	private Optional<Connector> connector(int memberId) {
		return Optional.ofNullable(this.connectors.get(memberId));
	}

	private @Nullable SimulatedTransport reach(String address) {
		Instance other = this.fleet.endpoints().reach(this.instance, address);
		return (other != null && other.isBehindProxy() == this.instance.isBehindProxy()) ? other.transport() : null;
	}

	private void after(long nanos, Runnable task) {
		this.fleet.events().after(nanos, () -> {
			if (this.instance.isUp()) {
				task.run();
			}
		});
	}

	/** An established connection, on which the acceptor sends to the initiator. */
	static final class Connection {

		private final Connector connector;

		private final Identity initiator;

		private final UUID acceptor;

		private long receivedNanos;

		private Connection(Connector connector, Identity initiator, UUID acceptor, long nowNanos) {
			this.connector = connector;
			this.initiator = initiator;
			this.acceptor = acceptor;
			this.receivedNanos = nowNanos;
		}

		Instance receiver() {
			return this.connector.owner();
		}

		/** Return the member whose messages the receiver expects. */
		int expectedMemberId() {
			return this.connector.memberId;
		}

		void onReceived(long nowNanos) {
			this.receivedNanos = nowNanos;
		}

		private boolean isOpenAtReceiver() {
			return this.connector.connection == this && receiver().isUp();
		}

	}

	/** Keeps one connection open, with the backoff of the real transport. */
	private final class Connector {

		private final SimulatedTransport own = SimulatedTransport.this;

		private final int memberId;

		/** The address of an unknown peer, or {@code null} for a known one. */
		private final @Nullable String address;

		private @Nullable Connection connection;

		/** Identifies the current attempt, so that the events of others are ignored. */
		private int attempt;

		private boolean awaitsVerdict;

		private long backoffNanos = MIN_BACKOFF_NANOS;

		private long wantedNanos;

		Connector(int memberId, @Nullable String address) {
			this.memberId = memberId;
			this.address = address;
			reconnect();
		}

		Instance owner() {
			return this.own.instance;
		}

		void reconnect() {
			this.backoffNanos = MIN_BACKOFF_NANOS;
			connectAfter(HANDSHAKE_NANOS);
		}

		void expedite() {
			if (this.connection == null && !this.awaitsVerdict) {
				reconnect();
			}
		}

		void ensureConnectedTo(UUID process) {
			if (this.connection != null && !this.connection.acceptor.equals(process)) {
				reconnect();
			}
			else {
				expedite();
			}
		}

		void retryIfSilent() {
			if (this.connection != null && this.own.fleet.nowNanos() - this.connection.receivedNanos > SILENCE_NANOS) {
				retry();
			}
		}

		void retry() {
			long nanos = Math.min(this.backoffNanos,
					this.own.former.contains(this.memberId) ? MAX_FORMER_BACKOFF_NANOS : MAX_BACKOFF_NANOS);
			this.backoffNanos = 2 * nanos;
			connectAfter(this.own.random.nextLong(nanos / 2, nanos));
		}

		boolean closeIf(boolean obsolete) {
			if (obsolete) {
				this.connection = null;
				this.awaitsVerdict = false;
				this.attempt++;
			}
			return obsolete;
		}

		private void connectAfter(long nanos) {
			closeIf(true);
			int current = this.attempt;
			after(nanos, () -> {
				if (this.attempt == current) {
					connect(current);
				}
			});
		}

		private void connect(int current) {
			String target = Objects.requireNonNullElseGet(this.address, () -> this.own.known.address(this.memberId));
			SimulatedTransport other = reach(target);
			if (other == null) {
				retry();
				return;
			}
			Handshake.Introduction introduction = new Handshake.Introduction(identity(), this.memberId, target);
			this.awaitsVerdict = true;
			after(2 * PROBE_TIMEOUT_NANOS, () -> {
				if (this.attempt == current && this.awaitsVerdict) {
					retry();
				}
			});
			other.onIntroduction(introduction, (verdict) -> {
				if (this.attempt == current && owner().isUp() && reach(target) == other) {
					onVerdict(verdict, introduction, other);
				}
			});
		}

		private void onVerdict(Handshake.Verdict verdict, Handshake.Introduction introduction,
				SimulatedTransport other) {
			this.awaitsVerdict = false;
			this.own.fleet.log().note(() -> owner() + " connects to " + other.instance + ": " + verdict.rule());
			Refusal refusal = (verdict.refusal() != null) ? verdict.refusal()
					: Handshake.checkAcceptor(ConnectionRole.PEER, introduction, other.identity());
			if (refusal != null) {
				retry();
				stopIfSuperseded(refusal);
				return;
			}
			this.backoffNanos = MIN_BACKOFF_NANOS;
			this.connection = new Connection(this, introduction.identity(), other.processId, this.own.fleet.nowNanos());
			other.accept(this.connection);
			if (this.address == null) {
				this.own.accepted = true;
				onProcess(this.memberId, other.processId);
			}
		}

		private void stopIfSuperseded(Refusal refusal) {
			if (this.address == null && this.own.accepted && Handshake.supersedes(refusal, identity())) {
				this.own.accepted = false;
				owner().process()
					.command((node) -> node
						.stop(new Condition.ConnectionRefused(GroupCondition.Code.SUPERSEDED, refusal.message())));
			}
		}

	}

}
