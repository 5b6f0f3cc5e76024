package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.client.Completion;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.shard.routing.ShardLink;
import dev.viewstamped.simulator.network.Packet;
import dev.viewstamped.simulator.network.PacketSimulator;
import org.jspecify.annotations.Nullable;

/**
 * The two client sessions of a process with one group, and the connections that they
 * share.
 */
final class SimulatedLink implements ShardLink {

	private static final int FETCHES_PER_FAILURE = 30;

	private final Deployment deployment;

	private final SimulatedProcess process;

	private final List<SimulatedMember> members;

	private final boolean local;

	private final @Nullable UUID pinnedId;

	private final RandomGenerator random;

	private final long[] origins;

	private final Session calls;

	private final Session settlements;

	private SimulatedLink(Deployment deployment, SimulatedProcess process, List<SimulatedMember> members, boolean local,
			@Nullable UUID pinnedId) {
		this.deployment = deployment;
		this.process = process;
		this.members = members;
		this.local = local;
		this.pinnedId = pinnedId;
		this.random = process.splitRandom();
		this.origins = new long[members.size()];
		this.calls = new Session();
		this.settlements = new Session();
	}

	/**
	 * Create the link to the replica in the same process.
	 */
	static SimulatedLink local(Deployment deployment, SimulatedProcess process, SimulatedMember member) {
		return new SimulatedLink(deployment, process, List.of(member), true, null);
	}

	/**
	 * Create a link over the network.
	 * @param pinnedId the only group ID whose messages are accepted, or {@code null}
	 */
	static SimulatedLink remote(Deployment deployment, SimulatedProcess process, SimulatedGroup group,
			@Nullable UUID pinnedId) {
		SimulatedLink link = new SimulatedLink(deployment, process, group.members(), false, pinnedId);
		link.connect();
		return link;
	}

	@Override
	public VrClient calls() {
		return this.calls;
	}

	@Override
	public VrClient settlements() {
		return this.settlements;
	}

	@Override
	public boolean hasPrimary() {
		return this.local ? this.members.get(0).report().primary() >= 0 : this.calls.session.primary() >= 0;
	}

	/**
	 * A handler cannot block here, so a member that it could reach answers at once.
	 */
	@Override
	public QueryReply fetch(byte[] query, long afterOpNumber, Duration timeout) {
		boolean fails = this.deployment.faults().isActive() && this.random.nextInt(FETCHES_PER_FAILURE) == 0;
		int first = this.random.nextInt(this.members.size());
		for (int i = 0; i < this.members.size() && !fails; i++) {
			SimulatedMember member = this.members.get((first + i) % this.members.size());
			ReplicaReport report = isReachable(member) ? member.replica().report() : null;
			if (report != null && accepts(report.groupId()) && report.appliedNumber() >= afterOpNumber) {
				this.deployment.count(Situation.FETCH);
				HandlerResult answer = member.application().service().answer(query, afterOpNumber);
				byte[] result = (answer.work() != null) ? answer.work().get() : answer.result();
				return new QueryReply(report.groupId(), report.groupId(), 0, 0, report.view(), report.appliedNumber(),
						Objects.requireNonNull(result));
			}
		}
		this.deployment.count(Situation.FAILED_FETCH);
		throw new ReplicaUnavailableException("No member has answered");
	}

	private boolean isReachable(SimulatedMember member) {
		PacketSimulator packets = this.deployment.packets();
		return member.isRunning() && !packets.isBlocked(this.process.node(), member.node())
				&& !packets.isBlocked(member.node(), this.process.node());
	}

	private boolean accepts(UUID groupId) {
		return this.pinnedId == null || this.pinnedId.equals(groupId);
	}

	void tick() {
		if (!this.local) {
			connect();
		}
		this.calls.session.tick();
		this.settlements.session.tick();
	}

	private void connect() {
		for (int i = 0; i < this.origins.length; i++) {
			int target = i;
			SimulatedMember member = this.members.get(target);
			if (!member.isConnected(this.origins[target]) && isReachable(member)) {
				this.origins[target] = member.connect((reply) -> sendReply(target, reply));
			}
		}
	}

	private void sendReply(int target, ClientMessage reply) {
		SimulatedMember member = this.members.get(target);
		long origin = this.origins[target];
		if (accepts(member.report().groupId())) {
			this.deployment.send(new Packet(member.node(), this.process.node(), reply, false, (arrived) -> {
				if (member.isConnected(origin)) {
					this.process.run(() -> onReply(target, reply));
				}
			}));
		}
	}

	void onReply(int target, ClientMessage reply) {
		this.calls.session.onMessage(target, reply);
		this.settlements.session.onMessage(target, reply);
	}

	void disconnect() {
		for (int i = 0; i < this.origins.length; i++) {
			this.members.get(i).disconnect(this.origins[i]);
		}
	}

	void close() {
		disconnect();
		this.calls.session.close();
		this.settlements.session.close();
	}

	private final class Session implements VrClient, ClientNetwork {

		private final SimulatedLink link = SimulatedLink.this;

		private final ClientSession session = new ClientSession(this.link.deployment.options().clientOptions(), this,
				this.link.process.clock(), this.link.random, this.link.random);

		@Override
		public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
			Outcome<Reply> outcome = new Outcome<>(this.link.process);
			this.session.submit(command, timeout.toNanos(), outcome);
			return outcome;
		}

		@Override
		public CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber,
				Duration timeout) {
			Outcome<QueryReply> outcome = new Outcome<>(this.link.process);
			this.session.query(query, consistency, afterOpNumber, timeout.toNanos(), outcome);
			return outcome;
		}

		@Override
		public int targets() {
			return this.link.origins.length;
		}

		@Override
		public boolean isConnected(int target) {
			return this.link.local || this.link.members.get(target).isConnected(this.link.origins[target]);
		}

		@Override
		public int memberId(int target) {
			return this.link.local ? -1 : target;
		}

		@Override
		public boolean send(int target, ClientMessage message) {
			SimulatedMember member = this.link.members.get(target);
			long origin = this.link.origins[target];
			if (this.link.local) {
				this.link.deployment
					.send(new Packet(member.node(), member.node(), message, false, (arrived) -> this.link.process
						.run(() -> member.onClientMessage(Network.LOCAL_ORIGIN, message))));
			}
			else if (isConnected(target)) {
				this.link.deployment.send(new Packet(this.link.process.node(), member.node(), message, false,
						(arrived) -> member.onClientMessage(origin, message)));
			}
			return isConnected(target);
		}

	}

	/**
	 * Completes on another thread than the event loop.
	 */
	private static final class Outcome<T> extends CompletableFuture<T> implements Completion<T> {

		private final SimulatedProcess process;

		Outcome(SimulatedProcess process) {
			this.process = process;
		}

		@Override
		public void succeeded(T reply) {
			this.process.handOver(() -> complete(reply));
		}

		@Override
		public void failed(VrException ex) {
			this.process.handOver(() -> completeExceptionally(ex));
		}

	}

}
