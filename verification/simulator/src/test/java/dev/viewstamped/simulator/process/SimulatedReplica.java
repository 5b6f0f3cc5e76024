package dev.viewstamped.simulator.process;

import java.util.Objects;
import java.util.SplittableRandom;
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
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.check.Observation;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.disk.DiskContents;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import dev.viewstamped.simulator.network.SimulatedNetwork;
import dev.viewstamped.simulator.workload.MixedStateMachine;
import dev.viewstamped.simulator.workload.RecordingStateMachine;
import dev.viewstamped.simulator.workload.SimulatedClient;
import org.jspecify.annotations.Nullable;

/**
 * A simulated member of the group. One incarnation after the other runs under its ID,
 * each in a {@link ClusterProcess}.
 */
public final class SimulatedReplica {

	private final int memberId;

	private final Cluster cluster;

	private final RandomGenerator random;

	private final String address;

	private final @Nullable SimulatedMachine machine;

	private final Observation observation;

	private final MemberState memberState;

	private final RandomGenerator backgroundRandom;

	private SimulatedTime.Clock clock;

	/** The process that is, or has last been, this replica. */
	private @Nullable SimulatedNode process;

	private @Nullable Replica replica;

	private @Nullable SimulatedBackground background;

	private RecordingStateMachine stateMachine = new RecordingStateMachine();

	private @Nullable SimulatedClient localClient;

	private int incarnation;

	private boolean broken;

	private boolean gone;

	private boolean mayBootstrap = true;

	private MemberKind kind;

	SimulatedReplica(int memberId, String address, Cluster cluster, RandomGenerator random, SimulatedTime.Clock clock) {
		this.memberId = memberId;
		this.address = address;
		this.cluster = cluster;
		this.kind = cluster.witnesses().kindAt(address);
		this.random = random;
		this.clock = clock;

		this.observation = new Observation(this, cluster);

		this.backgroundRandom = new SplittableRandom(cluster.options().seed() * 37 + memberId);
		this.machine = cluster.options().isDurable(memberId) ? newMachine() : null;
		this.memberState = new MemberState(this, cluster, this.machine);
	}

	private SimulatedMachine newMachine() {
		SimulatedMachine created = new SimulatedMachine(name(), Objects.requireNonNull(this.cluster.options().disk()),
				this.cluster.events(), this.cluster.log(),
				new SplittableRandom(this.cluster.options().seed() * 41 + this.memberId),
				new SimulatedMachine.Listener() {

					@Override
					public void onLost(DiskContents contents) {
						SimulatedReplica.this.cluster.checker().diskLost(memberId(), contents);
					}

					@Override
					public void count(Progress.Kind event) {
						SimulatedReplica.this.cluster.progress().count(event, 1);
					}

				});
		this.cluster.checker().disks().watch(this.memberId, created.model());
		return created;
	}

	/**
	 * Start a process of an initial member, with the initial configuration. Only the very
	 * first one can be sure that it has not missed a bootstrap.
	 */
	public void start() {
		ClusterProcess started = new ClusterProcess(this.cluster, address(), this, this.clock, this.random,
				this.backgroundRandom);
		ReplicaOptions usual = started.options(this.memberId, this.mayBootstrap);
		ReplicaOptions options = usual.withStart(usual.start()
			.withBootstrapDelay((this.incarnation > 0) ? 3 * this.cluster.options().viewChangeTimeoutNanos() / 4 : 0));
		started.startAsMember(this.cluster.options().restores()
				? options.withBackup(this.cluster.backup().source(this.memberId)) : options);
	}

	/**
	 * Create the incarnation that the node of a process has asked for.
	 */
	Replica open(SimulatedNode host, ReplicaOptions options, Storage storage) {
		this.process = host;
		this.clock = host.clock();
		// A standby that was removed may be assigned the same ID again
		this.gone = false;
		this.incarnation++;
		this.kind = options.kind();
		this.memberState.onStart();
		this.broken = false;

		this.observation.reset();
		this.stateMachine = new RecordingStateMachine(this.cluster.options().ballast(), this.cluster.options().leases(),
				this.cluster.options().commandsOffTheLoop(),
				new SplittableRandom(this.cluster.options().seed() * 41 + this.memberId * 1000L + this.incarnation));
		this.stateMachine.sweeper().runOn(this.cluster.events());
		GroupLocation located = options.start().located();
		this.memberState.setNeedsRecovery((located != null) ? !this.memberState.isOfIncarnationIn(located)
				&& located.membership().configuration().contains(this.memberId) : this.incarnation > 1);
		this.background = host.background(this.cluster.options().backgroundNanos());
		this.replica = new Replica(this.cluster.releases().start(options, this.machine),
				new SimulatedNetwork(this.memberId, this.cluster, host), this.clock, this.cluster.splitRandom(),
				MixedStateMachine.of(this, this.stateMachine, this.cluster), this.background, storage);
		ReplicaInternals.OfReplica inside = ReplicaInternals.of(this.replica);
		this.stateMachine.afterEachEntry(inside::onApplied);
		this.stateMachine.checkSpeculativeStateWith(() -> MixedStateMachine.recorded(inside.unappliedCommands()));
		this.stateMachine.checkQuotaWith(this.cluster.options().largestStateQuotaBytes());
		this.stateMachine.checkLevelWith((level) -> this.cluster.releases().checker().executes(this.memberId, level));
		this.stateMachine.countWith((kind) -> this.cluster.progress().count(kind, 1));
		this.cluster.log().note("member " + this.memberId + " starts incarnation " + this.incarnation);
		this.cluster.checker().started(this.memberId, this.incarnation, inside);
		return this.replica;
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
		return this.memberId < this.cluster.options().replicas();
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
		return isInitialMember() ? this.cluster.address(this.memberId) : this.address;
	}

	/**
	 * Return whether this replica exchanges messages with another replica.
	 * @param other the ID of the other replica
	 */
	public boolean exchangesWith(int other) {
		return this.process != null && this.process.peer(other) != null;
	}

	/**
	 * Handle an unexpected connection from another replica.
	 */
	public void onUnknownPeer(SimulatedReplica other) {
		input(() -> replica().onUnknownPeer(new Member(other.memberId(), other.address())));
	}

	/**
	 * Ask the primary to transfer leadership.
	 */
	public void transferLeadership() {
		input(() -> replica().transferLeadership());
	}

	/**
	 * Prevent future processes of this member from bootstrapping a group.
	 */
	public void forbidBootstrap() {
		this.mayBootstrap = false;
	}

	/**
	 * Crash the machine, which loses the process and its in-memory state. Synced data
	 * stays on the disk for the next process, unless the disk is lost.
	 */
	public void crash() {
		endProcess("crashes");
		if (this.machine != null) {
			this.machine.crash();
		}
	}

	/**
	 * Kill the process but not its machine, so all written data survives.
	 */
	public void kill() {
		endProcess("is killed");
		if (this.machine != null) {
			this.machine.killProcess();
		}
	}

	private void endProcess(String how) {
		this.cluster.log().note("member " + this.memberId + " " + how);
		if (isUp()) {
			Objects.requireNonNull(this.process).end();
		}
		onEnded();
	}

	/**
	 * Record that the incarnation has ended, with or without its process.
	 */
	void onEnded() {
		this.replica = null;
		this.cluster.checker().crashed(this.memberId);
		this.cluster.connections().closeAll(this);
	}

	void observe() {
		this.observation.onStep();
	}

	/**
	 * Pass an input from outside the process to the current incarnation.
	 */
	public void input(Runnable action) {
		if (isUp()) {
			loop().input(action);
		}
	}

	/**
	 * Pause the process without its knowledge. Its clocks keep running.
	 */
	public void pause() {
		loop().pause();
	}

	/**
	 * Suspend the machine. Its monotonic clock stops, so the process does not notice the
	 * gap when it resumes.
	 */
	public void suspend() {
		loop().suspend();
	}

	/**
	 * Resume the process. After a long pause, it drops the messages that were queued for
	 * it.
	 */
	public void resume() {
		loop().resume();
	}

	/**
	 * Make the service of this process throw an exception for every subsequent command.
	 */
	public void breakService() {
		this.broken = true;
		this.stateMachine.breakDown();
	}

	public void onMessage(PeerMessage message) {
		if (exchangesWith(message.header().from())) {
			input(() -> this.cluster.checker()
				.deliver(this.memberId, message, () -> this.cluster.releases().deliver(this, message)));
		}
	}

	public void onClientMessage(long origin, ClientMessage message) {
		input(() -> {
			if (message instanceof QueryRequest query && query.consistency() == Consistency.LEASE && hasLease()) {
				this.cluster.progress().count(Progress.Kind.READ_UNDER_LEASE, 1);
			}
			replica().onClientMessage(origin, message);
		});
	}

	public void onPeerGone(int member) {
		input(() -> replica().onPeerGone(member));
	}

	public void onClientClosed(long origin) {
		input(() -> replica().onClientClosed(origin));
	}

	/**
	 * Deliver a reply to the client in this process.
	 */
	public void onReply(ClientMessage message) {
		int current = this.incarnation;
		input(() -> {
			if (this.localClient != null && this.incarnation == current) {
				this.localClient.onMessage(this, message);
			}
		});
	}

	public String name() {
		return "member " + this.memberId;
	}

	public int memberId() {
		return this.memberId;
	}

	public int incarnation() {
		return this.incarnation;
	}

	public boolean isUp() {
		return this.replica != null;
	}

	public boolean isPaused() {
		return isUp() && loop().isPaused();
	}

	public SimulatedLoop loop() {
		return Objects.requireNonNull(this.process).loop();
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

	public Replica replica() {
		Replica current = this.replica;
		if (current == null) {
			throw new IllegalStateException("Member " + this.memberId + " is not up");
		}
		return current;
	}

	/** Add the given time to each background task, such as hashing a checkpoint. */
	public void slowDownBackground(long nanos) {
		Objects.requireNonNull(this.background).slowDown(nanos);
	}

	/** Keep the background thread busy, so that checkpoints have to wait. */
	public void occupyBackground(long nanos) {
		Objects.requireNonNull(this.background).run(new SimulatedBackground.Slow<>(nanos, () -> true), (result) -> {
		}, (ex) -> {
			throw new IllegalStateException(ex);
		});
	}

}
