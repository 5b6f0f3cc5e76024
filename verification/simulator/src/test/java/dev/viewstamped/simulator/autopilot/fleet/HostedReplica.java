package dev.viewstamped.simulator.autopilot.fleet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.ForcedRecoveryControl.Retained;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.ReplicaChangeDetector;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Ending;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecoveryPhase;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.simulator.PolicyCoverage;
import dev.viewstamped.simulator.disk.DiskModel;
import dev.viewstamped.simulator.process.SimulatedNode;
import dev.viewstamped.simulator.workload.Ballast;
import dev.viewstamped.simulator.workload.MixedStateMachine;
import dev.viewstamped.simulator.workload.RecordingStateMachine;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;
import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * One incarnation of a replica in an {@link Instance}, with its connections and the
 * application's client. The checkers see each of its steps.
 * <p>
 * A new replica stores no log that lacks its admission, and has no vote before it has
 * stored one (S38). A connection carries the messages of the member that its receiver
 * expects, and never those of a second process without discovery (S41).
 */
public final class HostedReplica implements Network, ClientNetwork {

	private final Fleet fleet;

	private final Instance instance;

	private final int memberId;

	private final int number;

	private final boolean founder;

	/** Whether the incarnation has begun as a new standby. */
	private final boolean admitted;

	private boolean stored;

	private final RecordingStateMachine service;

	private final SimulatedNode process;

	private final Replica replica;

	private final ReplicaInternals.OfReplica inside;

	private final ReplicaChangeDetector changes;

	private final ClientSession client;

	private @Nullable GroupChecker group;

	/** Since when the replica has been in that group. */
	private long sinceNanos;

	private @Nullable ReplicaReport last;

	/** When a ping of its own epoch has last arrived from each process. */
	private final Map<Instance, Long> pingedNanos = new HashMap<>();

	private boolean up = true;

	HostedReplica(Fleet fleet, Instance instance, ReplicaOptions options, Storage storage) {
		SplittableRandom random = fleet.random();
		this.fleet = fleet;
		this.instance = instance;
		this.process = instance.process();
		this.memberId = options.start().memberId();
		this.founder = options.start().mayBootstrap();
		this.admitted = options.start().located() != null && !options.start().configuration().contains(this.memberId);
		this.number = fleet.nextNumber();
		this.service = new RecordingStateMachine(Ballast.NONE, false, true, random.split());
		this.service.setExpendable(fleet.template().expendable);
		Features features = instance.features();
		StateMachine stateMachine = (features != null) ? new MixedStateMachine(this.service, features) : this.service;
		if (features != null) {
			features.service().restore(0, Snapshot.EMPTY);
		}
		BackgroundExecutor background = this.process.background(SECOND / 500).failing(fleet::fails);
		if (options.policy().acceptsProof()) {
			background = instance.prober().delayingInventories(background);
		}
		this.replica = new Replica(options, this, this.process.clock(), random.split(), stateMachine, background,
				storage);
		this.inside = ReplicaInternals.of(this.replica);
		this.changes = new ReplicaChangeDetector(this.replica);
		this.client = new ClientSession(
				new ClientOptions(8, 100, FleetOptions.MAX_COMMAND_BYTES, SECOND / 8, 10 * SECOND, SECOND), this,
				this.process.clock(), random.split(), random.split());
		this.service.afterEachEntry(this.inside::onApplied);
		this.service.checkSpeculativeStateWith(() -> MixedStateMachine.recorded(this.inside.unappliedCommands()));
	}

	/**
	 * Return the checker of the replica's group, once it has one.
	 */
	public @Nullable GroupChecker group() {
		UUID groupId = this.inside.groupId();
		if (this.up && !this.instance.runsCopy() && !groupId.equals(Header.NO_GROUP)
				&& (this.group == null || !this.group.id().equals(groupId))) {
			if (this.group != null) {
				this.group.safety().crashed(this.memberId);
			}
			this.group = this.fleet.group(groupId);
			this.sinceNanos = this.fleet.nowNanos();
			if (this.fleet.options().durable()) {
				this.fleet.volumes().at(this.instance.host()).onWrittenBy(this, this.group);
			}
			this.group.started(this.instance, this);
		}
		return this.group;
	}

	void leave(boolean setsAside) {
		if (this.replica.ending() instanceof Ending.Recovered recovered) {
			HostedReplica survivor = (this.group != null) ? this : this.instance.lastWithState();
			this.fleet.group(recovered.successor().outcome().predecessor())
				.continueAs(recovered.successor(), this.instance, survivor);
		}
		else if (this.group != null && !setsAside) {
			this.group.discards(this);
		}
		end();
	}

	void exit(Instance.Exit exit) {
		end();
		if (this.group != null) {
			this.group.exited(this.memberId, exit, this.instance.isStopping());
		}
		else {
			this.fleet.endedWithoutGroup().add(new Member(this.memberId, this.instance.address()));
		}
	}

	private void end() {

		this.up = false;
		this.client.close();
		if (this.group != null) {
			this.group.safety().crashed(this.memberId);
		}
	}

	void observe() {
		this.fleet.log().step();
		ForcedRecoveryPhase phase = this.inside.forcedRecovery().phase();
		if (phase != null) {
			PolicyCoverage.reach(phase.getClass());
		}
		if (this.changes.isUnchanged()) {
			if (this.group != null) {
				this.group.safety().checkSent();
			}
			return;
		}
		ReplicaReport report = this.changes.report();
		if (report.condition() instanceof Condition.Outdated) {
			// It has joined too late for its release, so the platform removes it
			later(this.instance::kill);
			return;
		}
		check(report.status() != Status.STOPPED || this.instance.runsCopy()
				|| report.condition() instanceof Condition.Yielded || report.condition() instanceof Condition.Succeeded
				|| this.replica.isSuspended()
				|| (this.instance.isStopping() && report.condition() instanceof Condition.Discovering), "NOT-STOPPED",
				"%s stopped: %s", this.instance, report.condition());
		this.fleet.log().noteChange(this.last, report);
		this.last = report;
		this.fleet.copies().observe(this.instance);
		GroupChecker current = group();
		if (current != null && this.instance.policy().identifiesByDirectory()) {
			checkDirectory(report);
		}
		if (current != null) {
			current.safety().observe(this.memberId, this.number, report, this.service.appliedHistory());
			current.observe(this.inside, report);
		}
	}

	/**
	 * Check that a new replica stores no log that lacks its admission, and votes only
	 * once it has stored one.
	 */
	private void checkDirectory(ReplicaReport report) {
		DiskModel disk = this.instance.volume().machine().model();
		check(!this.admitted || disk.isUsed() || !this.replica.isMember(), "S38-STORED-BEFORE-VOTE",
				"%s votes before its directory knows its ID", this.instance);
		if (this.admitted && disk.isUsed() && !this.stored) {
			this.stored = true;
			Retained state = this.replica.forcedRecovery().retain();
			check(report.status() == Status.STOPPED
					|| (state != null && state.log().lastMembership().nextMemberId() > this.memberId), "S38-STATE-KEPT",
					"%s replaces its directory with a log that lacks its admission", this.instance);
		}
	}

	public void input(Consumer<Replica> action) {
		if (this.up) {
			this.process.input(action);
		}
	}

	private void later(Runnable task) {
		this.fleet.events().after(1000, () -> input((it) -> task.run()));
	}

	/**
	 * Return whether the replica has what its group expects of it, or can still fetch
	 * that without a recovery.
	 */
	public boolean hasState() {
		// The checks ask after every step, so a report is built only when it can matter
		return this.inside.status() != Status.RECOVERING && !(this.inside.isAtEndOfEpoch()
				&& this.replica.report().condition() instanceof Condition.Recovering it
				&& it.phase() == Condition.Recovering.Phase.AWAITING_EPOCH);
	}

	/**
	 * Return how recent the log is.
	 */
	public Viewstamp position() {
		return new Viewstamp(this.inside.epoch(), this.inside.lastNormalView(), this.inside.opNumber());
	}

	boolean hasJustHeard(Instance peer) {
		return this.pingedNanos.getOrDefault(peer, Long.MIN_VALUE) > this.fleet.nowNanos() - SECOND / 2;
	}

	public int memberId() {
		return this.memberId;
	}

	boolean isFounder() {
		return this.founder;
	}

	int number() {
		return this.number;
	}

	long sinceNanos() {
		return this.sinceNanos;
	}

	public Set<Integer> peers() {
		return this.instance.transport().peers();
	}

	public ClientSession client() {
		return this.client;
	}

	public ReplicaInternals.OfReplica inside() {
		return this.inside;
	}

	@Override
	public void send(int to, PeerMessage message) {
		GroupChecker own = group();
		if (own != null) {
			own.safety().sent(message);
		}
		SimulatedTransport.Connection connection = this.instance.transport().connectionTo(to);
		if (connection != null && connection.receiver().memberId() == to
				&& this.fleet.copies().onSend(this.instance, connection.receiver())) {
			check(connection.expectedMemberId() == this.memberId, "S41-EXPECTED-MEMBER", "%s takes %s for member %d",
					connection.receiver(), this.instance, connection.expectedMemberId());
			HostedReplica receiver = connection.receiver().replica();
			this.fleet.send(this.instance, connection.receiver(), message, () -> {
				connection.onReceived(this.fleet.nowNanos());
				receiver.input((it) -> receiver.deliver(this.instance, message));
			});
		}
	}

	private void deliver(Instance from, PeerMessage message) {
		check(!from.isStray() || this.instance.runsCopy()
				|| !from.address().equals(this.instance.transport().addressOf(message.header().from()))
				|| this.group == null, "S41-STRAY-SPEAKS",
				"%s takes %s, which has other settings, for a replica of its group", this.instance, from);
		this.instance.hearsay().onMessage(from, message);
		if (message instanceof Ping && message.header().epoch() == this.inside.epoch()) {
			this.pingedNanos.put(from, this.fleet.nowNanos());
		}
		if (this.group != null && this.group.id().equals(message.header().groupId())) {
			this.group.heard(message.header().from());
			this.group.safety().deliver(this.memberId, message, () -> this.replica.onMessage(message));
		}
		else {
			this.replica.onMessage(message);
		}
	}

	@Override
	public void reply(long origin, ClientMessage message) {
		if (origin == LOCAL_ORIGIN) {
			later(() -> this.client.onMessage(0, message));
			return;
		}
		Instance other = this.fleet.endpoints().reach(this.instance, this.fleet.address((int) origin - 1));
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
		this.instance.transport().setPeers(others, former);
	}

	@Override
	public void listenTo(Member peer) {
		this.instance.transport().listenTo(peer);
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

	public Replica replica() {
		return this.replica;
	}

}
