package dev.viewstamped.simulator.workload;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.client.ClientSessions;
import dev.viewstamped.internal.protocol.client.Completion;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Evicted;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.history.HistoryChecker;
import dev.viewstamped.simulator.history.Invocation;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.history.SeenOpNumbers.Source;
import dev.viewstamped.simulator.network.ClientConnections.ClientEndpoint;
import dev.viewstamped.simulator.network.Targets;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client. It either runs in its own process and connects to every replica, or
 * runs in a replica's process and starts, pauses and dies with it.
 */
public final class SimulatedClient implements ClientNetwork, ClientEndpoint {

	private final int node;

	private final Cluster cluster;

	private final HistoryChecker history;

	private final @Nullable SimulatedReplica home;

	private final int homeIncarnation;

	private final Targets targets;

	private final ClientSessions sessions;

	private final Set<Invocation> pending = new LinkedHashSet<>();

	private Source responder = new Source(-1, 0);

	private @Nullable Invocation probe;

	private boolean dead;

	private long evictions;

	private long repeatedRequests;

	private long lastOpNumber;

	/**
	 * Create a client.
	 * @param node the client's node number in the network
	 * @param home the replica whose process hosts the client, or {@code null}
	 * @param cluster the cluster
	 * @param history the checker that records all calls
	 * @param time the client's clocks
	 */
	SimulatedClient(int node, @Nullable SimulatedReplica home, Cluster cluster, HistoryChecker history, Time time) {
		this.node = node;
		this.home = home;
		this.homeIncarnation = (home != null) ? home.incarnation() : 0;
		this.cluster = cluster;
		this.history = history;
		List<SimulatedReplica> initialMembers = cluster.replicas()
			.subList(0, (home != null) ? 0 : cluster.options().replicas());
		this.targets = new Targets(cluster, this, initialMembers.stream().map(SimulatedReplica::address).toList());
		RandomGenerator random = cluster.splitRandom();
		this.sessions = new ClientSessions(
				() -> new ClientSession(cluster.options().clientOptions(), this, time, random, random),
				RecordingStateMachine::kind);
	}

	@Override
	public int targets() {
		return (this.home != null) ? 1 : this.targets.count();
	}

	@Override
	public boolean isConnected(int target) {
		return (this.home != null) || this.targets.isConnected(target);
	}

	@Override
	public int memberId(int target) {
		return (this.home != null) ? -1 : this.targets.memberId(target);
	}

	@Override
	public boolean send(int target, ClientMessage message) {
		if (!isConnected(target)) {
			return false;
		}
		if (message instanceof Request request && request.attempt() > 1) {
			this.repeatedRequests++;
		}
		if (this.home != null) {
			this.cluster.connections().sendLocally(this.home, message);
		}
		else {
			this.targets.send(target, message);
		}
		return true;
	}

	@Override
	public void onMessage(SimulatedReplica replica, ClientMessage message) {
		if (!this.dead) {
			this.responder = new Source(replica.memberId(), replica.incarnation());
			if (message instanceof Evicted) {
				this.evictions++;
			}
			int target = (this.home != null) ? 0 : this.targets.indexOf(replica);
			if (target >= 0) {
				this.sessions.onMessage(target, message);
			}
		}
	}

	void tick() {
		if (isRunning()) {
			this.sessions.tick();
		}
	}

	/**
	 * Connect to all running replicas.
	 */
	void connect() {
		this.targets.connect();
	}

	@Override
	public void updateTargets(List<Member> members) {
		if (this.home == null) {
			this.targets.follow(members);
		}
	}

	/**
	 * Drop the connection to a replica.
	 */
	public void disconnect(int target) {
		this.targets.disconnect(target);
	}

	/**
	 * Drop the connections to all replicas.
	 */
	void disconnect() {
		this.targets.disconnect();
	}

	/**
	 * Kill the client's process. The outcome of its pending calls becomes unknown.
	 */
	void die() {
		this.dead = true;
		List.copyOf(this.pending).forEach(this.history::unknown);
		this.pending.clear();
	}

	public Invocation submit(String command) {
		Invocation invocation = invoke(command, null, 0);
		byte[] bytes = RecordingStateMachine.bytes(command);
		this.sessions.forCommand(bytes)
			.submit(bytes, this.cluster.options().requestTimeoutNanos(), new CommandCompletion(invocation));
		return invocation;
	}

	public Invocation query(String query, Consistency consistency) {
		long after = (consistency == Consistency.CAUSAL) ? this.lastOpNumber : 0;
		Invocation invocation = invoke(query, consistency, after);
		session().query(RecordingStateMachine.bytes(query), consistency, after,
				this.cluster.options().requestTimeoutNanos(), new QueryCompletion(invocation));
		return invocation;
	}

	/**
	 * Return the client session, for calls that are not recorded in the history.
	 */
	public ClientSession session() {
		return this.sessions.first();
	}

	/**
	 * Take over the read token of another client, so that this client's causal reads must
	 * see everything that the other has seen.
	 */
	void learnFrom(SimulatedClient other) {
		this.lastOpNumber = Math.max(this.lastOpNumber, other.lastOpNumber);
	}

	/**
	 * Return whether a command that this client submitted since the first call of this
	 * method has succeeded. Submit a new command if there is none yet or the previous one
	 * failed.
	 * @param commands supplies new commands
	 */
	boolean isServed(Supplier<String> commands) {
		Invocation last = this.probe;
		if (last == null || (last.outcome() != Outcome.PENDING && last.outcome() != Outcome.OK)) {
			last = submit(commands.get());
			this.probe = last;
		}
		return last.outcome() == Outcome.OK;
	}

	@Override
	public int node() {
		return this.node;
	}

	/**
	 * Return how many times the client was notified that its session was evicted.
	 */
	long evictions() {
		return this.evictions;
	}

	/**
	 * Return the number of requests that the client retransmitted.
	 */
	long repeatedRequests() {
		return this.repeatedRequests;
	}

	int pending() {
		return this.pending.size();
	}

	/**
	 * Return whether the client's process is alive and not paused.
	 */
	public boolean isRunning() {
		return !this.dead && (this.home == null
				|| (this.home.isUp() && this.home.incarnation() == this.homeIncarnation && !this.home.isPaused()));
	}

	boolean isExternal() {
		return this.home == null;
	}

	@Override
	public String toString() {
		return "client " + this.node + " " + this.targets;
	}

	private Invocation invoke(String text, @Nullable Consistency consistency, long after) {
		Invocation invocation = this.history.invoke(this.node, text, consistency, after);
		this.cluster.log().note("client " + this.node + " invokes " + invocation);
		this.pending.add(invocation);
		return invocation;
	}

	private boolean complete(Invocation invocation, String how) {
		this.cluster.log().note("client " + this.node + " " + invocation + ": " + how);
		boolean known = this.pending.remove(invocation);
		InvariantViolation.check(known || this.dead, "S10-ONE-ANSWER", "%s completed a second time: %s", invocation,
				how);
		return known;
	}

	private void failed(Invocation invocation, VrException ex) {
		if (!complete(invocation, ex.getClass().getSimpleName())) {
			return;
		}
		if (ex instanceof CommandOutcomeUnknownException || ex instanceof CommandFailedException) {
			this.history.unknown(invocation);
		}
		else {
			this.history.didNotHappen(invocation);
		}
	}

	private final class CommandCompletion implements Completion<Reply> {

		private final Invocation invocation;

		private CommandCompletion(Invocation invocation) {
			this.invocation = invocation;
		}

		@Override
		public void succeeded(Reply reply) {
			if (complete(this.invocation, "executed as " + reply.viewstamp())) {
				SimulatedClient client = SimulatedClient.this;
				client.lastOpNumber = Math.max(client.lastOpNumber, reply.viewstamp().opNumber());
				UUID groupId = reply.groupId();
				client.history.acknowledged(this.invocation, groupId, reply.viewstamp(),
						RecordingStateMachine.text(reply.result()));
			}
		}

		@Override
		public void failed(VrException ex) {
			SimulatedClient.this.failed(this.invocation, ex);
		}

	}

	private final class QueryCompletion implements Completion<QueryReply> {

		private final Invocation invocation;

		private QueryCompletion(Invocation invocation) {
			this.invocation = invocation;
		}

		@Override
		public void succeeded(QueryReply reply) {
			if (complete(this.invocation, "answered at op " + reply.opNumber())) {
				SimulatedClient client = SimulatedClient.this;
				client.lastOpNumber = Math.max(client.lastOpNumber, reply.opNumber());
				client.history.queryCompleted(this.invocation, client.responder, reply.groupId(), reply.opNumber(),
						RecordingStateMachine.text(reply.result()));
			}
		}

		@Override
		public void failed(VrException ex) {
			SimulatedClient.this.failed(this.invocation, ex);
		}

	}

}
