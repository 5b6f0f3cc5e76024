package dev.viewstamped.simulator.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;

import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.client.Joiner;
import dev.viewstamped.internal.protocol.client.Joiner.Joined;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.network.ClientConnections.ClientEndpoint;
import dev.viewstamped.simulator.network.Targets;
import org.jspecify.annotations.Nullable;

/**
 * A process that is configured with addresses of a group but is not yet one of its
 * replicas. It locates the group and either finds its member ID or requests one. This
 * class simulates the part of the runtime that drives {@link Joiner}.
 */
public final class Newcomer implements ClientEndpoint, ClientNetwork {

	private static final long TICK_NANOS = 20_000_000;

	private static final int MAX_EXTRA_SEEDS = 3;

	private final String address;

	private final Cluster cluster;

	private final SplittableRandom random;

	private final int node;

	private UUID processId = new UUID(0, 0);

	private @Nullable Joiner joiner;

	private @Nullable Targets targets;

	private int incarnation;

	Newcomer(String address, Cluster cluster, SplittableRandom random) {
		this.address = address;
		this.cluster = cluster;
		this.random = random;
		this.node = cluster.nextNode();
	}

	/**
	 * Start a process, configured with the addresses of the members and of a few other
	 * current or former replicas.
	 */
	public void start() {
		this.incarnation++;
		this.processId = new UUID(this.random.nextLong(), this.random.nextLong());
		List<SimulatedReplica> some = new ArrayList<>(this.cluster.present());
		while (some.size() > MAX_EXTRA_SEEDS) {
			some.remove(this.random.nextInt(some.size()));
		}
		some.addAll(this.cluster.members());
		Set<String> seedAddresses = new TreeSet<>(some.stream().map(SimulatedReplica::address).toList());
		seedAddresses.remove(this.address);
		this.targets = new Targets(this.cluster, this, List.copyOf(seedAddresses));
		this.joiner = new Joiner(this, this.cluster.newClock(), this.random.split(), this.address, this.processId);
		this.cluster.log().note("a process at " + this.address + " starts to join");
		tick(this.incarnation);
	}

	/**
	 * Crash the process.
	 */
	public void crash() {
		this.cluster.log().note("the joining process at " + this.address + " crashes");
		stop();
	}

	private void stop() {
		requireTargets().disconnect();
		this.joiner = null;
	}

	public boolean isUp() {
		return this.joiner != null;
	}

	String address() {
		return this.address;
	}

	@Override
	public int node() {
		return this.node;
	}

	@Override
	public void onMessage(SimulatedReplica replica, ClientMessage message) {
		Joiner current = this.joiner;
		int target = requireTargets().indexOf(replica);
		if (current != null && target >= 0) {
			current.onMessage(target, message);
			startReplicaIfJoined(current);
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
		requireTargets().follow(members.stream().filter((member) -> !member.address().equals(this.address)).toList());
	}

	private Targets requireTargets() {
		return Objects.requireNonNull(this.targets, "The process was never started");
	}

	private void startReplicaIfJoined(Joiner current) {
		Joined joined = current.joined();
		if (joined == null) {
			return;
		}
		stop();
		this.cluster.newcomers().remove(this);
		SimulatedReplica replica = this.cluster.assigned(joined.memberId(), this.address);
		this.cluster.progress().count(Progress.Kind.JOINED, 1);
		replica.startIn(joined.location(), this.processId);
		this.cluster.processes().started(replica);
	}

	private void tick(int scheduledIncarnation) {
		Joiner current = this.joiner;
		if (current == null || this.incarnation != scheduledIncarnation) {
			return;
		}
		if (this.random.nextInt(4) == 0) {
			requireTargets().connect();
		}
		current.tick();
		startReplicaIfJoined(current);
		this.cluster.events().after(TICK_NANOS, () -> tick(scheduledIncarnation));
	}

}
