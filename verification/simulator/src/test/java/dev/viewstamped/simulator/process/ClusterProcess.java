package dev.viewstamped.simulator.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.node.IncarnationEnd;
import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.StartOptions;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import dev.viewstamped.simulator.network.ClientConnections;
import dev.viewstamped.simulator.network.Targets;
import org.jspecify.annotations.Nullable;

/**
 * A process of the main simulator. The checkers and the faults know replicas by their
 * IDs, so it acts as the {@link SimulatedReplica} whose ID its node has assumed.
 */
public final class ClusterProcess
		implements SimulatedNode.Environment, ClientConnections.ClientEndpoint, ClientNetwork {

	private static final long CONNECT_NANOS = 80_000_000;

	private static final int MAX_EXTRA_SEEDS = 3;

	private final Cluster cluster;

	private final String address;

	private final RandomGenerator random;

	private final SimulatedNode node;

	/** The replica that it is or has last been, and whose disk it has. */
	private @Nullable SimulatedReplica member;

	private @Nullable Targets targets;

	private int networkNode;

	/** Whether the cluster's listener has yet to learn of the current incarnation. */
	private boolean unannounced;

	/**
	 * Create a process that has not been started.
	 * @param member the replica that has last run at the address, if its machine is still
	 * there
	 */
	ClusterProcess(Cluster cluster, String address, @Nullable SimulatedReplica member, SimulatedTime.Clock clock,
			RandomGenerator random, RandomGenerator threadRandom) {
		this.cluster = cluster;
		this.address = address;
		this.member = member;
		this.random = random;
		this.node = new SimulatedNode(this, cluster.events(), cluster.log(), cluster.options().viewChangeTimeoutNanos(),
				clock, random, threadRandom);
	}

	/**
	 * Start with the addresses of some replicas, but without an ID.
	 */
	void startWithoutId() {
		this.unannounced = true;
		ReplicaOptions usual = options(0, false);
		this.node.startWithoutId(asItsKind(usual.withStart(new StartOptions(0, usual.start().processId(),
				new Configuration(0, List.of(new Member(0, this.address))), false))), null);
	}

	ReplicaOptions options(int memberId, boolean mayBootstrap) {
		return this.cluster.options()
			.replicaOptions(memberId, new UUID(this.random.nextLong(), this.random.nextLong()), this.cluster::address,
					mayBootstrap);
	}

	void startAsMember(ReplicaOptions options) {
		this.node.startAsMember(asItsKind(options));
	}

	private ReplicaOptions asItsKind(ReplicaOptions options) {
		return this.cluster.witnesses().configure(options, this.cluster.witnesses().kindAt(this.address));
	}

	/**
	 * Crash the process while it joins.
	 */
	public void crash() {
		this.cluster.log().note(name() + " crashes");
		disconnect();
		this.node.end();
	}

	/**
	 * Replace a process that has crashed while it joined.
	 */
	public void restart() {
		if (!isUp() && this.cluster.newcomers().remove(this)) {
			this.cluster.join(this.address);
		}
	}

	public boolean isUp() {
		return this.node.isUp();
	}

	@Override
	public String name() {
		return (this.member != null && this.targets == null) ? this.member.name() : "the process at " + this.address;
	}

	@Override
	public String address() {
		return this.address;
	}

	@Override
	public @Nullable SimulatedMachine machine() {
		return (this.member != null && this.cluster.options().isDurable(this.member.memberId())) ? this.member.machine()
				: null;
	}

	@Override
	public void onIdentity(int memberId, UUID processId) {
		if (this.member != null && memberId == Node.NO_MEMBER) {
			this.member.setGone();
		}
		this.member = (memberId != Node.NO_MEMBER) ? this.cluster.assigned(memberId, this.address) : null;
	}

	@Override
	public Replica openReplica(ReplicaOptions options, Storage storage) {
		if (this.cluster.newcomers().remove(this)) {
			this.cluster.progress().count(Progress.Kind.JOINED, 1);
		}
		return member().open(this.node, options, storage);
	}

	@Override
	public void observe() {
		member().observe();
		if (this.node.node().state() instanceof NodeState.Removed) {
			// An operator stops it
			SimulatedReplica removed = member();
			this.cluster.events().after(0, () -> {
				if (this.node.isUp()) {
					this.cluster.progress().count(Progress.Kind.RELOCATED, 1);
					removed.decommission();
				}
			});
		}
	}

	@Override
	public void onLeaving(IncarnationEnd transition) {
		this.cluster.progress().count(Progress.Kind.RELOCATED, 1);
		this.unannounced = true;
		member().onEnded();
		this.cluster.processes().crashed(member());
	}

	@Override
	public void onEntered(NodeState state) {
		if (state instanceof NodeState.Running && this.unannounced) {
			this.unannounced = false;
			this.cluster.processes().started(member());
		}
	}

	@Override
	public void closeConnections() {
		if (this.member != null) {
			this.cluster.connections().closeAll(this.member);
		}
	}

	private SimulatedReplica member() {
		return Objects.requireNonNull(this.member);
	}

	/**
	 * {@inheritDoc} The process is configured with the members, and with a few other
	 * current or former replicas.
	 */
	@Override
	public ClientNetwork connect(List<String> discovered) {
		List<SimulatedReplica> some = new ArrayList<>(this.cluster.present());
		some.removeIf((other) -> other.address().equals(this.address));
		while (some.size() > MAX_EXTRA_SEEDS) {
			some.remove(this.random.nextInt(some.size()));
		}
		some.addAll(this.cluster.members());
		Set<String> seeds = new TreeSet<>(some.stream().map(SimulatedReplica::address).toList());
		seeds.remove(this.address);
		this.networkNode = this.cluster.nextNode();
		this.targets = new Targets(this.cluster, this, List.copyOf(seeds));
		this.cluster.newcomers().add(this);
		keepConnected(this.targets);
		return this;
	}

	private void keepConnected(Targets current) {
		this.cluster.events().after(this.random.nextLong(2 * CONNECT_NANOS), () -> {
			if (this.targets == current) {
				current.connect();
				keepConnected(current);
			}
		});
	}

	@Override
	public void disconnect() {
		requireTargets().disconnect();
		this.targets = null;
	}

	@Override
	public int node() {
		return this.networkNode;
	}

	@Override
	public void onMessage(SimulatedReplica replica, ClientMessage message) {
		int target = requireTargets().indexOf(replica);
		if (target >= 0) {
			this.node.command((it) -> it.onReply(target, message));
		}
	}

	@Override
	public int targets() {
		return requireTargets().count();
	}

	@Override
	public boolean isConnected(int target) {
		return requireTargets().isConnected(target);
	}

	@Override
	public int memberId(int target) {
		return requireTargets().memberId(target);
	}

	@Override
	public boolean send(int target, ClientMessage message) {
		requireTargets().send(target, message);
		return true;
	}

	@Override
	public void updateTargets(List<Member> members) {
		requireTargets().follow(members.stream().filter((other) -> !other.address().equals(this.address)).toList());
	}

	private Targets requireTargets() {
		return Objects.requireNonNull(this.targets, "The process is not joining");
	}

}
