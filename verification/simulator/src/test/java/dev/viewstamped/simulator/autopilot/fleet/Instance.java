package dev.viewstamped.simulator.autopilot.fleet;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.feature.kubernetes.SimulatedPods;
import dev.viewstamped.internal.node.IncarnationEnd;
import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.node.NodeDiscovery;
import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.node.RepairResult;
import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Peers;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.spi.platform.ReplicaView;
import dev.viewstamped.internal.storage.FenceFile;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import dev.viewstamped.simulator.process.SimulatedNode;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;
import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * One process of the application, with its connections and its probes. It drains before
 * it exits.
 * <p>
 * A repair gives up its directory only if another instance has had a quorum since the
 * request (S39).
 */
public final class Instance implements SimulatedNode.Environment {

	private static final long TICK_NANOS = SECOND / 29;

	private final Fleet fleet;

	private @Nullable ForcedRecoveryOutcome recoveryAnswer;

	private final int host;

	private final SimulatedNode process;

	private final Prober prober;

	private final SimulatedTransport transport;

	/** The settings in place of discovery, if any. */
	private final @Nullable ListedSettings listed;

	private final String installation;

	private final boolean behindProxy;

	private final long readyAfterNanos;

	private final PolicySettings policy;

	private final @Nullable SimulatedPods pods;

	private final Hearsay hearsay = new Hearsay();

	private @Nullable Features features;

	private boolean eligible;

	private boolean paused;

	private @Nullable HostedReplica replica;

	private @Nullable HostedReplica lastWithState;

	private @Nullable Joining joining;

	private @Nullable GracefulShutdown shutdown;

	/** The value of {@code vr.discovery.voters}. */
	private final int voters;

	Instance(Fleet fleet, int host, SimulatedTime.Clock clock, ReplicaOptions settings, NodeDiscovery discovery,
			@Nullable ListedSettings listed) {
		this.fleet = fleet;
		this.listed = listed;
		this.voters = fleet.template().members;
		this.host = host;
		this.installation = fleet.template().installation;
		this.policy = settings.policy();
		this.pods = (this.policy.peers() == Peers.PLATFORM) ? fleet.apiServer(this.installation).connect() : null;
		this.behindProxy = fleet.template().behindProxy;
		this.readyAfterNanos = fleet.template().readyAfterNanos;
		this.process = new SimulatedNode(this, fleet.events(), fleet.log(), SECOND, clock, fleet.random().split(),
				fleet.random().split());
		this.prober = new Prober(fleet, this, discovery);
		this.transport = new SimulatedTransport(fleet, this, settings,
				(listed != null) ? listed.position() : Node.NO_MEMBER);
	}

	public void start(ReplicaOptions settings) {
		if (this.fleet.template().usesFeatures && this.installation.equals(Template.INSTALLATION)) {
			this.features = new Features(this.fleet, this);
		}
		this.process.loop().tickEvery(TICK_NANOS);
		this.transport.start();
		if (this.listed != null && !this.listed.joins()) {
			this.process.startAsMember(settings);
		}
		else {
			this.process.startWithoutId(this.policy.acceptsProof()
					? settings.withAutopilot(
							Objects.requireNonNull(settings.autopilot()).withInventory(this.prober::inventory))
					: settings, discovers() ? this.prober.discovery() : null);
		}
		reconcileMarker();
		if (!hangs()) {
			this.fleet.events().after(this.readyAfterNanos, () -> {
				this.eligible = true;
				if (group() != null) {
					group().onEligible(memberId());
				}
				this.process.command(Node::onReady);
			});
		}
		this.fleet.events().after(this.fleet.random().nextLong(TICK_NANOS), this::tick);
	}

	private void reconcileMarker() {
		if (this.pods != null && isUp() && !isStopping()) {
			if (!this.paused) {
				this.pods.reconcile(view(report()));
			}
			this.fleet.events().after(SECOND, this::reconcileMarker);
		}
	}

	private static ReplicaView view(ReplicaReport report) {
		return new ReplicaView(report, report.available() && report.role() == Role.PRIMARY);
	}

	private void tick() {
		if (!isUp()) {
			return;
		}
		if (this.paused) {
			this.fleet.events().after(TICK_NANOS, this::tick);
			return;
		}
		if (this.replica != null) {
			this.replica.client().tick();
		}
		if (discovers()) {
			this.prober.tick();
		}
		if (this.shutdown != null) {
			this.shutdown.step(this.replica != null && this.replica.client().pending() > 0).ifPresent(this::end);
		}
		this.fleet.events().after(TICK_NANOS, this::tick);
	}

	@Override
	public Replica openReplica(ReplicaOptions options, Storage storage) {
		this.fleet.log().note("member " + options.start().memberId() + " starts an incarnation at host " + this.host);
		this.replica = new HostedReplica(this.fleet, this, options, storage);
		return this.replica.replica();
	}

	@Override
	public void observe() {
		replica().observe();
	}

	@Override
	public void onLeaving(IncarnationEnd transition) {
		this.fleet.note("TRANSITION_" + transition);
		if (hasState() && transition != IncarnationEnd.REPAIRED) {
			this.hearsay.onLeaving(replica());
			this.lastWithState = this.replica;
		}
		// An operator may repair a directory that waits beside another group. That sets
		// its state aside, which S39-WRITE-KEPT and S39-REPAIR-NEEDS-GROUP check
		boolean setsAside = transition == IncarnationEnd.REPAIRED && state() instanceof NodeState.Suspended;
		replica().leave(setsAside);
		this.replica = null;
	}

	@Override
	public void onEntered(NodeState state) {
		if (group() != null) {
			group().onEntered(report());
		}
		if (state instanceof NodeState.Fenced) {
			this.fleet.note("FENCED");
		}
		if (state instanceof NodeState.Discovering) {
			this.prober.hurry();
		}
	}

	@Override
	public void onIdentity(int memberId, UUID processId) {
		this.transport.assumeIdentity(memberId, processId);
	}

	@Override
	public void onGroup(Identity.Group group) {
		this.transport.setGroup(group);
	}

	@Override
	public void onPeers(List<Member> peers) {
		this.transport.setPeers(peers, Set.of());
	}

	@Override
	public void resetConnections() {
		this.transport.reset();
	}

	@Override
	public ClientNetwork connect(List<String> discovered) {
		List<String> configured = (this.listed != null) ? this.listed.addresses() : List.of();
		this.joining = new Joining(Stream.concat(configured.stream(), discovered.stream()).distinct().toList());
		return this.joining;
	}

	@Override
	public void disconnect() {
		this.joining = null;
	}

	/**
	 * Start a graceful shutdown.
	 */
	public void stop() {
		this.fleet.log().note(this + " is stopping");
		this.shutdown = (this.shutdown != null) ? this.shutdown : new GracefulShutdown(this.fleet, this);
		this.shutdown.start();
		this.process.command(Node::onStopping);
		this.prober.hurry();
	}

	/**
	 * Crash the process with its machine, so that its address falls silent.
	 */
	public void kill() {
		end(Exit.FAULT);
	}

	/**
	 * Crash only the process, so that its address refuses connections.
	 */
	public void crash() {
		int memberId = memberId();
		kill();
		this.transport.reset();
		this.fleet.endpoints().refuseAt(this.host, memberId);
	}

	/**
	 * Crash the process, and take its address off the network as soon as its connections
	 * have closed.
	 */
	public void vanish() {
		int memberId = memberId();
		kill();
		this.transport.reset();
		this.fleet.endpoints().closeAt(this.host, memberId);
	}

	/**
	 * Pause the replica, as a long garbage collection would.
	 */
	public void pause(double seconds) {
		if (!this.paused) {
			this.paused = true;
			this.process.loop().pause();
			this.fleet.events().after((long) (seconds * SECOND), () -> {
				this.paused = false;
				if (isUp()) {
					this.process.loop().resume();
				}
			});
		}
	}

	boolean isPaused() {
		return this.paused;
	}

	/**
	 * Ask for a forced recovery, as an operator would.
	 */
	public void recover(Set<Integer> gone) {
		this.fleet.log().note("an operator asks " + this + " to continue without " + gone);
		this.process.command((it) -> it.forceRecovery(gone, (outcome) -> {
			this.fleet.log().note(this + " answers " + outcome);
			this.recoveryAnswer = outcome;
		}));
	}

	/**
	 * Ask for a repair, as an operator would, and wait for the answer. In durable mode,
	 * it may start only if another instance has had a quorum meanwhile.
	 */
	public RepairResult repair() {
		this.fleet.log().note("an operator asks for a repair of " + this);
		AtomicReference<RepairResult> answer = new AtomicReference<>();
		this.process.command((node) -> node.repair().thenAccept(answer::set));
		boolean hadQuorum = false;
		while (answer.get() == null && isUp()) {
			hadQuorum |= this.fleet.instances().stream().anyMatch((it) -> it != this && it.hasQuorum());
			this.fleet.later(0.01);
		}
		RepairResult result = Objects.requireNonNullElse(answer.get(), new RepairResult(false, "no answer"));
		this.fleet.log().note(this + " answers " + result);
		hadQuorum |= this.fleet.instances().stream().anyMatch((it) -> it != this && it.hasQuorum());
		check(!result.started() || hadQuorum || !this.policy.durable(), "S39-REPAIR-NEEDS-GROUP",
				"%s gives up its directory although no group has a quorum", this);
		this.fleet.note(result.started() ? "REPAIRED" : "REPAIR_REFUSED");
		return result;
	}

	boolean hasQuorum() {
		return this.replica != null && report().status().hasLog() && report().quorum().hasQuorum();
	}

	/** Return the message that an operator reads, or an empty string if all is well. */
	public String message() {
		Condition condition = condition();
		return (condition != null)
				? new ConditionText(this.policy.durable(), ShellCommands.GENERIC, Fleet.TODAY).of(condition) : "";
	}

	/**
	 * Return the replicas about which the answer to the latest recovery asks the
	 * operator.
	 */
	public List<Integer> askedAbout() {
		return (this.recoveryAnswer instanceof ForcedRecoveryOutcome.Refused it
				&& it.reason() == ForcedRecoveryOutcome.Reason.SILENT)
						? it.replicas().stream().map(Member::memberId).toList() : List.of();
	}

	/**
	 * Kill the process, and damage the last write to its journal. After a power failure,
	 * that would look like a torn write.
	 */
	public void damageJournal() {
		SimulatedMachine machine = Objects.requireNonNull(machine());
		machine.killProcess();
		machine.corruptEnd("journal-");
		end(Exit.FAULT, false);
	}

	public boolean hangs() {
		return this.readyAfterNanos == Template.NEVER;
	}

	boolean isEligible() {
		return this.eligible;
	}

	boolean isBehindProxy() {
		return this.behindProxy;
	}

	String installation() {
		return this.installation;
	}

	public NodeState state() {
		return this.process.node().state();
	}

	private void end(Exit exit) {
		end(exit, true);
	}

	private void end(Exit exit, boolean losesPower) {
		this.fleet.log().note(this + " ends: " + exit);
		this.process.end();
		SimulatedMachine machine = machine();
		if (machine != null && losesPower) {
			machine.crash();
		}
		this.fleet.ended(this, exit);
		if (exit != Exit.FAULT) {
			this.transport.reset();
			this.fleet.endpoints().refuseAt(this.host, memberId());
		}
		if (this.replica != null) {
			this.replica.exit(exit);
		}
		this.replica = null;
	}

	void receive(int fromHost, ClientMessage message) {
		int target = (this.joining != null) ? this.joining.addresses.indexOf(this.fleet.address(fromHost)) : -1;
		if (target >= 0) {
			this.process.command((node) -> node.onReply(target, message));
		}
	}

	public boolean isUp() {
		return this.process.isUp();
	}

	public boolean isStopping() {
		return this.shutdown != null;
	}

	public boolean isReady() {
		if (!this.eligible || this.replica == null) {
			return false;
		}
		ReplicaReport report = report();
		return report.available() && !report.awaitsVote()
				&& (this.pods == null || this.pods.admitsTraffic(view(report)));
	}

	/**
	 * Return whether the process runs a replica with a log.
	 */
	public boolean hasState() {
		return this.replica != null && this.replica.inside().status() != Status.RECOVERING
				&& this.replica.inside().opNumber() > 0;
	}

	/**
	 * Return the latest incarnation that has ended with state.
	 */
	HostedReplica lastWithState() {
		return Objects.requireNonNull(this.lastWithState, "The process has had no state");
	}

	PolicySettings policy() {
		return this.policy;
	}

	@Nullable SimulatedPods pods() {
		return this.pods;
	}

	Hearsay hearsay() {
		return this.hearsay;
	}

	public @Nullable Features features() {
		return this.features;
	}

	public int host() {
		return this.host;
	}

	public Volume volume() {
		return this.fleet.volumes().at(this.host);
	}

	/**
	 * Return whether the process has a copied directory, or is a stray. The checkers of a
	 * group know nothing of such a process.
	 */
	public boolean runsCopy() {
		return isStray() || (this.fleet.options().durable() && volume().machine().isCopy());
	}

	/** Return whether this is a second process of a member, without discovery. */
	public boolean isStray() {
		return this.installation.equals(Template.LAPTOP);
	}

	public int voters() {
		return this.voters;
	}

	boolean discovers() {
		return this.listed == null;
	}

	@Override
	public String advertisedAddress() {
		return (this.listed == null || this.listed.joins()) ? address()
				: this.listed.addresses().get(this.listed.position());
	}

	public SimulatedTransport transport() {
		return this.transport;
	}

	public boolean isFenced() {
		return this.fleet.options().durable() && volume().machine().files().contains(FenceFile.NAME);
	}

	public UUID groupId() {
		return (this.replica != null) ? this.replica.inside().groupId() : Header.NO_GROUP;
	}

	@Override
	public String address() {
		return this.fleet.address(this.host);
	}

	@Override
	public @Nullable SimulatedMachine machine() {
		return this.fleet.options().durable() ? this.fleet.volumes().at(this.host).machine() : null;
	}

	public SimulatedNode process() {
		return this.process;
	}

	public Prober prober() {
		return this.prober;
	}

	/**
	 * Return the ID of the replica, or -1 if the process runs none.
	 */
	public int memberId() {
		return (this.replica != null) ? this.replica.memberId() : -1;
	}

	public HostedReplica replica() {
		return Objects.requireNonNull(this.replica, "The process runs no replica");
	}

	/**
	 * Return the checker of the group that the replica is in, if any.
	 */
	public @Nullable GroupChecker group() {
		return (this.replica != null) ? this.replica.group() : null;
	}

	public ReplicaReport report() {
		return this.process.node().report();
	}

	public @Nullable Condition condition() {
		return report().condition();
	}

	@Override
	public String name() {
		return "member " + memberId() + " at host " + this.host;
	}

	@Override
	public String toString() {
		return name();
	}

	/**
	 * The ways in which a process ends.
	 */
	enum Exit {

		/** Its drain has found that the group does not need it. */
		RETIRED,

		/** Its drain has found that nobody can take over. */
		WITH_ALL,

		/** Its drain has timed out, although nothing was wrong. */
		TIMED_OUT,

		/** It has crashed, or its drain has timed out because of a fault. */
		FAULT

	}

	/**
	 * The connections of an attempt to join.
	 */
	private final class Joining implements ClientNetwork {

		private final Fleet fleet = Instance.this.fleet;

		private final List<String> addresses;

		Joining(List<String> seeds) {
			this.addresses = new ArrayList<>(seeds);
		}

		@Override
		public void updateTargets(List<Member> members) {
			members.stream()
				.map(Member::address)
				.filter((it) -> !this.addresses.contains(it))
				.forEach(this.addresses::add);
		}

		@Override
		public int targets() {
			return this.addresses.size();
		}

		@Override
		public boolean isConnected(int target) {
			return at(target) != null;
		}

		@Override
		public int memberId(int target) {
			return Objects.requireNonNull(at(target)).memberId();
		}

		@Override
		public boolean send(int target, ClientMessage message) {
			Instance other = Objects.requireNonNull(at(target));
			this.fleet.send(Instance.this, other, message, () -> other.process.input((it) -> {
				other.hearsay.onMessage(Instance.this, message);
				it.onClientMessage(1 + host(), message);
			}));
			return true;
		}

		private @Nullable Instance at(int target) {
			return transport().connectToJoin(this.addresses.get(target));
		}

	}

	/** Return whether the settings let this instance found a group today. */
	boolean mayForm() {
		return Fleet.permitsGroup(policy());
	}

	/**
	 * Return whether the instance may serve a state that lacks acknowledged writes by
	 * itself.
	 */
	boolean mayLoseCommands() {
		return policy().acceptsLoss() || (policy().continues() && this.fleet.template().expendable);
	}

}
