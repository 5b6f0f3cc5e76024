package dev.viewstamped.simulator.process;

import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.check.Observation;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import dev.viewstamped.simulator.network.SimulatedNetwork;
import dev.viewstamped.simulator.workload.MixedStateMachine;
import dev.viewstamped.simulator.workload.RecordingStateMachine;
import dev.viewstamped.simulator.workload.SimulatedClient;
import org.jspecify.annotations.Nullable;

/**
 * A simulated member of the group. It runs a sequence of processes, each with a new
 * replica that starts without in-memory state.
 */
public final class SimulatedReplica implements SimulatedLoop.Host {

	private final int memberId;

	private final Cluster cluster;

	private final RandomGenerator random;

	private final SimulatedTime.Clock clock;

	private final @Nullable SimulatedMachine machine;

	private final SimulatedLoop loop;

	private final Placement placement;

	private final Observation observation;

	private final MemberState memberState;

	private final RandomGenerator backgroundRandom;

	private @Nullable Replica replica;

	private RecordingStateMachine stateMachine = new RecordingStateMachine();

	private @Nullable SimulatedClient localClient;

	private int incarnation;

	private boolean broken;

	private boolean gone;

	private SimulatedNetwork network;

	private MemberKind kind;

	SimulatedReplica(int memberId, String address, Cluster cluster, RandomGenerator random, SimulatedTime.Clock clock) {
		this.memberId = memberId;
		this.network = new SimulatedNetwork(memberId, cluster);
		this.cluster = cluster;
		this.kind = cluster.witnesses().kindAt(address);
		this.random = random;
		this.clock = clock;

		this.placement = new Placement(this, address, cluster);
		this.observation = new Observation(this, this.placement, cluster);
		this.loop = new SimulatedLoop(this, cluster.events(), cluster.log(), cluster.options().viewChangeTimeoutNanos(),
				random, clock, this.observation::onStep);
		this.backgroundRandom = new SplittableRandom(cluster.options().seed() * 37 + memberId);
		this.machine = cluster.options().isDurable(memberId) ? new SimulatedMachine(memberId, cluster) : null;
		this.memberState = new MemberState(this, cluster, this.machine);
	}

	/**
	 * Start a process with the initial configuration, or with the group location that an
	 * earlier process started with.
	 */
	public void start() {
		startIncarnation(this.placement.options(newProcessId()));
		this.memberState.setNeedsRecovery(this.incarnation > 1);
	}

	/**
	 * Start a process, or a new incarnation in the same process, as a member or standby
	 * of a located group. It resumes from its disk only if the disk holds the incarnation
	 * that the group expects.
	 * @param found the location of the group
	 * @param processId the process ID
	 */
	void startIn(GroupLocation found, UUID processId) {
		boolean resumes = this.memberState.isOfIncarnationIn(found);
		if (this.machine != null && !resumes) {
			this.machine.clearStorage();
		}
		// A standby that was removed may be assigned the same ID again
		this.gone = false;
		startIncarnation(this.placement.options(found, processId));
		this.memberState.setNeedsRecovery(!resumes && found.membership().configuration().contains(this.memberId));
	}

	/**
	 * Stop this incarnation and its process, as the replica does on its own initiative.
	 */
	void leave() {
		stopIncarnation("ends its incarnation");
		this.cluster.processes().crashed(this);
		if (this.machine != null) {
			this.machine.killProcess();
		}
	}

	UUID newProcessId() {
		return new UUID(this.random.nextLong(), this.random.nextLong());
	}

	private void startIncarnation(ReplicaOptions options) {
		this.incarnation++;
		this.kind = this.cluster.witnesses().kindAt(address());
		this.memberState.onStart();
		this.broken = false;
		this.loop.reset();
		this.observation.reset();
		this.stateMachine = new RecordingStateMachine(this.cluster.options().ballast(), this.cluster.options().leases(),
				this.cluster.options().commandsOffTheLoop(),
				new SplittableRandom(this.cluster.options().seed() * 41 + this.memberId * 1000L + this.incarnation));
		this.network = new SimulatedNetwork(this.memberId, this.cluster);
		this.network.exchangeWith(options.configuration().members(), Set.of());

		ProcessThreads threads = new ProcessThreads(this, this.cluster, this.backgroundRandom);
		this.replica = new Replica(
				this.cluster.releases().start(this.cluster.witnesses().configure(options, this.kind), this.machine),
				this.network, this.clock, this.cluster.splitRandom(),
				MixedStateMachine.of(this, this.stateMachine, this.cluster), threads.background(),
				threads.storage(this.machine, (sequence) -> replica().onStored(sequence),
						(message) -> replica().stop(new Condition.DiskFailed(message, null))));
		ReplicaInternals.OfReplica inside = ReplicaInternals.of(this.replica);
		this.stateMachine.afterEachEntry(inside::onApplied);
		this.stateMachine.checkSpeculativeStateWith(() -> MixedStateMachine.recorded(inside.unappliedCommands()));
		this.stateMachine.checkQuotaWith(this.cluster.options().largestStateQuotaBytes());
		this.stateMachine.checkLevelWith((level) -> this.cluster.releases().checker().executes(this.memberId, level));
		this.stateMachine.countWith((kind) -> this.cluster.progress().count(kind, 1));
		this.cluster.log().note("member " + this.memberId + " starts incarnation " + this.incarnation);
		this.cluster.checker().started(this.memberId, this.incarnation, inside);
		this.loop.run(this.replica::start);
	}

	/**
	 * Shut down the replica permanently.
	 */
	public void decommission() {
		if (isUp()) {
			kill();
			this.cluster.processes().crashed(this);
		}
		setGone();
	}

	/**
	 * Mark the replica as never to be restarted.
	 */
	void setGone() {
		this.gone = true;
	}

	public boolean isGone() {
		return this.gone;
	}

	/**
	 * Return whether this replica was a member of the initial configuration.
	 */
	public boolean isInitialMember() {
		return this.placement.isInitialMember();
	}

	/**
	 * Return the kind of the latest process.
	 */
	public MemberKind kind() {
		return this.kind;
	}

	public boolean isWitness() {
		return this.kind.isWitness();
	}

	public boolean keepsState() {
		return this.kind.keepsState();
	}

	public String address() {
		return this.placement.address();
	}

	/**
	 * Return whether this replica exchanges messages with another replica.
	 * @param other the ID of the other replica
	 */
	public boolean exchangesWith(int other) {
		return this.network.exchanges(other);
	}

	/**
	 * Handle an unexpected connection from another replica.
	 */
	public void onUnknownPeer(SimulatedReplica other) {
		this.loop.input(() -> replica().onUnknownPeer(new Member(other.memberId(), other.address())));
	}

	/**
	 * Ask the primary to transfer leadership.
	 */
	public void transferLeadership() {
		this.loop.input(() -> replica().transferLeadership());
	}

	/**
	 * Prevent future processes of this member from bootstrapping a group.
	 */
	public void forbidBootstrap() {
		this.placement.forbidBootstrap();
	}

	/**
	 * Crash the machine, which loses the process and its in-memory state. Synced data
	 * stays on the disk for the next process, unless the disk is lost.
	 */
	public void crash() {
		stopIncarnation("crashes");
		if (this.machine != null) {
			this.machine.crash();
		}
	}

	/**
	 * Kill the process but not its machine, so all written data survives.
	 */
	public void kill() {
		stopIncarnation("is killed");
		if (this.machine != null) {
			this.machine.killProcess();
		}
	}

	private void stopIncarnation(String how) {
		this.cluster.log().note("member " + this.memberId + " " + how);
		this.replica = null;
		this.loop.stop();
		this.cluster.checker().crashed(this.memberId);
		this.cluster.connections().closeAll(this);
	}

	/**
	 * Pause the process without its knowledge. Its clocks keep running.
	 */
	public void pause() {
		this.loop.pause();
	}

	/**
	 * Suspend the machine. Its monotonic clock stops, so the process does not notice the
	 * gap when it resumes.
	 */
	public void suspend() {
		this.loop.suspend();
	}

	/**
	 * Resume the process. After a long pause, it drops the messages that were queued for
	 * it.
	 */
	public void resume() {
		this.loop.resume();
	}

	/**
	 * Make the service of this process throw an exception for every subsequent command.
	 */
	public void breakService() {
		this.broken = true;
		this.stateMachine.breakDown();
	}

	public void onMessage(PeerMessage message) {
		if (this.network.exchanges(message.header().from())) {
			this.loop.input(() -> this.cluster.checker()
				.deliver(this.memberId, message, () -> this.cluster.releases().deliver(this, message)));
		}
	}

	public void onClientMessage(long origin, ClientMessage message) {
		this.loop.input(() -> {
			if (message instanceof QueryRequest query && query.consistency() == Consistency.LEASE && hasLease()) {
				this.cluster.progress().count(Progress.Kind.READ_UNDER_LEASE, 1);
			}
			replica().onClientMessage(origin, message);
		});
	}

	public void onPeerGone(int member) {
		this.loop.input(() -> replica().onPeerGone(member));
	}

	public void onClientClosed(long origin) {
		this.loop.input(() -> replica().onClientClosed(origin));
	}

	/**
	 * Deliver a reply to the client in this process.
	 */
	public void onReply(ClientMessage message) {
		int current = this.incarnation;
		this.loop.input(() -> {
			if (this.localClient != null && this.incarnation == current) {
				this.localClient.onMessage(this, message);
			}
		});
	}

	@Override
	public void closeConnections() {
		this.cluster.connections().closeAll(this);
	}

	@Override
	public String name() {
		return "member " + this.memberId;
	}

	public int memberId() {
		return this.memberId;
	}

	@Override
	public int incarnation() {
		return this.incarnation;
	}

	@Override
	public boolean isUp() {
		return this.replica != null;
	}

	public boolean isPaused() {
		return this.loop.isPaused();
	}

	public SimulatedLoop loop() {
		return this.loop;
	}

	/**
	 * Return the tracker of the state that this member holds for the group.
	 */
	public MemberState memberState() {
		return this.memberState;
	}

	/**
	 * Return whether the service or disk of this process was made to fail, so that its
	 * replica is expected to stop.
	 */
	public boolean isBroken() {
		return this.broken || (this.machine != null && this.machine.isFailing());
	}

	public boolean isStopped() {
		return isUp() && cachedReport().status() == Status.STOPPED;
	}

	public boolean isNormal() {
		return isUp() && cachedReport().status() == Status.NORMAL;
	}

	public boolean hasLease() {
		return isUp() && ReplicaInternals.of(replica()).hasLease();
	}

	/**
	 * Return whether this process believes that it holds a lock.
	 */
	public boolean holdsLock() {
		return this.cluster.checker().locks().isHeldBy(this);
	}

	public boolean isNormalIn(long view) {
		return isNormal() && cachedReport().view() == view;
	}

	public ReplicaReport report() {
		return this.observation.report();
	}

	/**
	 * Return the cached report, in which ages and other values that change only with time
	 * may be out of date.
	 */
	public ReplicaReport cachedReport() {
		return this.observation.known();
	}

	public RecordingStateMachine stateMachine() {
		return this.stateMachine;
	}

	public SimulatedTime.Clock clock() {
		return this.clock;
	}

	/**
	 * Return the machine of a member in durable mode.
	 */
	public SimulatedMachine machine() {
		return Objects.requireNonNull(this.machine, "There are no disks in memory mode");
	}

	public @Nullable SimulatedClient localClient() {
		return this.localClient;
	}

	public void setLocalClient(@Nullable SimulatedClient localClient) {
		this.localClient = localClient;
	}

	@Override
	public Replica replica() {
		Replica current = this.replica;
		if (current == null) {
			throw new IllegalStateException("Member " + this.memberId + " is not up");
		}
		return current;
	}

}
