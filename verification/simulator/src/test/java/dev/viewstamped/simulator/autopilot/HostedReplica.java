package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.ReplicaChangeDetector;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.process.SimulatedBackground;
import dev.viewstamped.simulator.process.SimulatedLoop;
import dev.viewstamped.simulator.workload.Ballast;
import dev.viewstamped.simulator.workload.RecordingStateMachine;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.FleetOptions.SECOND;
import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * One incarnation of a replica in an {@link Instance}, with its connections and the
 * application's client. The checkers see each of its steps.
 */
final class HostedReplica implements SimulatedLoop.Host, Network, ClientNetwork {

	private final Fleet fleet;

	private final Instance instance;

	private final int memberId;

	private final int number;

	private final RecordingStateMachine service;

	private final SimulatedLoop loop;

	private final Replica replica;

	private final ReplicaInternals.OfReplica inside;

	private final ReplicaChangeDetector changes;

	private final ClientSession client;

	/**
	 * The replicas whose messages arrive. It is the receiver that opens the connection.
	 */
	private final Set<Integer> peers = new TreeSet<>();

	private @Nullable ReplicaReport last;

	private boolean up = true;

	HostedReplica(Fleet fleet, Instance instance, ReplicaOptions options, SimulatedTime.Clock clock) {
		SplittableRandom random = fleet.random();
		this.fleet = fleet;
		this.instance = instance;
		this.memberId = options.memberId();
		this.number = fleet.nextNumber();
		this.service = new RecordingStateMachine(Ballast.NONE, false, true, random.split());
		this.loop = new SimulatedLoop(this, fleet.events(), fleet.log(), SECOND, random.split(), clock,
				this::afterStep);
		Storage storage = fleet.options().durable()
				? fleet.directory(this.memberId).open((sequence) -> later(() -> replica().onStored(sequence)))
				: Storage.NONE;
		this.replica = new Replica(options, this, clock, random.split(), this.service,
				new SimulatedBackground(fleet.events(), random.split(), SECOND / 500, this.loop::result), storage);
		this.inside = ReplicaInternals.of(this.replica);
		this.changes = new ReplicaChangeDetector(this.replica);
		this.client = new ClientSession(new ClientOptions(8, 100, 100, SECOND / 8, 10 * SECOND, SECOND), this, clock,
				random.split(), random.split());
		this.service.afterEachEntry(this.inside::onApplied);
		this.service.checkSpeculativeStateWith(this.inside::unappliedCommands);
		options.configuration().members().forEach(this::listenTo);
	}

	void start(long tickNanos) {
		this.fleet.log().note(name() + " starts an incarnation");
		this.fleet.safety().started(this.memberId, this.number, this.inside);
		this.loop.tickEvery(tickNanos);
		this.loop.run(this.replica::start);
	}

	void end() {
		this.up = false;
		this.client.close();
		this.fleet.safety().crashed(this.memberId);
		if (this.fleet.options().durable()) {
			this.fleet.directory(this.memberId).crash();
		}
	}

	private void afterStep() {
		this.fleet.log().step();
		if (!this.changes.isUnchanged()) {
			ReplicaReport report = this.changes.report();
			if (report.condition() instanceof Condition.Outdated && !report.configuration().contains(this.memberId)) {
				// It has joined too late for its release, so the platform removes it
				later(this.instance::kill);
				return;
			}
			check(report.status() != Status.STOPPED, "NOT-STOPPED", "%s stopped: %s", this.instance,
					report.condition());
			this.fleet.log().noteChange(this.last, report);
			this.last = report;
			this.fleet.safety().observe(this.memberId, this.number, report, this.service.appliedHistory());
			this.fleet.checker().observe(this.inside, report);
		}
	}

	void input(Consumer<Replica> action) {
		this.loop.input(() -> action.accept(this.replica));
	}

	private void later(Runnable task) {
		this.fleet.events().after(1000, () -> this.loop.input(task));
	}

	/**
	 * Return whether the replica has what its group expects of it, or can still fetch
	 * that without a recovery.
	 */
	boolean hasState() {
		return this.inside.status() != Status.RECOVERING
				&& !(this.replica.report().condition() instanceof Condition.Recovering it
						&& it.phase() == Condition.Recovering.Phase.AWAITING_EPOCH);
	}

	int memberId() {
		return this.memberId;
	}

	Set<Integer> peers() {
		return this.peers;
	}

	SimulatedLoop loop() {
		return this.loop;
	}

	ClientSession client() {
		return this.client;
	}

	ReplicaInternals.OfReplica inside() {
		return this.inside;
	}

	@Override
	public void send(int to, PeerMessage message) {
		this.fleet.safety().sent(message);
		Instance other = this.fleet.withId(to);
		if (other != null && other.replica().peers.contains(this.memberId)) {
			HostedReplica receiver = other.replica();
			this.fleet.send(this.instance, other, message, () -> receiver
				.input((it) -> this.fleet.safety().deliver(to, message, () -> it.onMessage(message))));
		}
	}

	@Override
	public void reply(long origin, ClientMessage message) {
		if (origin == LOCAL_ORIGIN) {
			later(() -> this.client.onMessage(0, message));
			return;
		}
		Instance other = this.fleet.reach(this.instance, Fleet.address((int) origin - 1));
		if (other != null) {
			this.fleet.send(this.instance, other, message, () -> other.receive(this.instance.host(), message));
		}
	}

	@Override
	public void ignored(PeerMessage message, String reason) {
		this.fleet.log().ignored(this.memberId, message, reason);
	}

	@Override
	public void exchangeWith(List<Member> others, Set<Integer> former) {
		this.peers.clear();
		others.forEach(this::listenTo);
	}

	@Override
	public void listenTo(Member peer) {
		this.peers.add(peer.memberId());
	}

	@Override
	public boolean send(int target, ClientMessage message) {
		later(() -> this.replica.onClientMessage(LOCAL_ORIGIN, message));
		return true;
	}

	@Override
	public int targets() {
		return 1;
	}

	@Override
	public boolean isConnected(int target) {
		return true;
	}

	@Override
	public int memberId(int target) {
		return -1;
	}

	@Override
	public String name() {
		return this.instance.toString();
	}

	@Override
	public boolean isUp() {
		return this.up;
	}

	@Override
	public int incarnation() {
		return this.number;
	}

	@Override
	public Replica replica() {
		return this.replica;
	}

	@Override
	public void closeConnections() {
		// The only client is in the process
	}

}
