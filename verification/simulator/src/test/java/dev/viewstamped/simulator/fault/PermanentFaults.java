package dev.viewstamped.simulator.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import dev.viewstamped.simulator.fault.FaultInjector.Kind;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.workload.Workload;

/**
 * Chooses the members that are healed when the faults stop, which include at least a
 * view-change quorum that can make progress. Each of the others stays crashed, paused,
 * isolated, unable to receive, unable to send, or connected to only one member until the
 * end of the run. The healed members must manage without them.
 */
final class PermanentFaults {

	private static final Kind[] KINDS = { Kind.LEFT_CRASHED, Kind.LEFT_PAUSED, Kind.LEFT_ISOLATED, Kind.LEFT_DEAF,
			Kind.LEFT_MUTE, Kind.LEFT_WITH_ONE_LINK };

	private final FaultInjector faults;

	private final Cluster cluster;

	private final Workload workload;

	private final SplittableRandom random;

	PermanentFaults(FaultInjector faults, Cluster cluster, Workload workload, SplittableRandom random) {
		this.faults = faults;
		this.cluster = cluster;
		this.workload = workload;
		this.random = random;
	}

	/**
	 * Choose the core and leave the other members faulty. A member is also healed if the
	 * group could not converge without it, and the event log records why.
	 */
	void choose() {
		List<SimulatedReplica> core = new ArrayList<>(this.cluster.present());
		List<SimulatedReplica> faulty = new ArrayList<>();
		int maxDown = this.cluster.quorums().toleratedFailures();
		int attempts = (maxDown == 0 || this.random.nextInt(4) == 0) ? 0 : this.random.nextInt(1, maxDown + 1);
		for (int i = 0; i < attempts; i++) {
			List<SimulatedReplica> members = core.stream().filter(this.cluster.members()::contains).toList();
			SimulatedReplica one = members.get(this.random.nextInt(members.size()));
			core.remove(one);
			if (this.cluster.groups()
				.all()
				.stream()
				.allMatch((group) -> countWithState(group.members(), core) >= group.quorums().viewChange())
					&& this.cluster.witnessChecker().supply().isObtainableFrom(core::contains)) {
				faulty.add(one);
			}
			else {
				// Recovery needs a quorum that has the state, bootstrap needs all
				// members,
				// and a witness may have dropped entries that only this member has
				this.cluster.log().note("member " + one.memberId() + " is healed too: too few others have the state");
				core.add(one);
			}
		}
		this.cluster.healed().leaveFaulty(faulty);
		faulty.forEach(this::leaveFaulty);
	}

	private void leaveFaulty(SimulatedReplica replica) {
		Kind kind = KINDS[this.random.nextInt(KINDS.length)];
		this.faults.count(kind);
		this.cluster.log().note("member " + replica.memberId() + " is not healed: " + kind.text());
		if (kind == Kind.LEFT_CRASHED) {
			if (replica.isUp()) {
				replica.crash();
				this.workload.crashed(replica);
			}
			return;
		}
		if (!replica.isUp()) {
			this.faults.restart(replica);
		}
		if (kind == Kind.LEFT_PAUSED) {
			// A new pause also cancels the end of one that throttling has begun
			replica.pause();
			this.workload.crashed(replica);
			return;
		}
		if (replica.isPaused()) {
			replica.resume();
		}
		List<Integer> nodes = new ArrayList<>(this.cluster.others(replica.memberId()));
		this.workload.clients().forEach((client) -> nodes.add(client.node()));
		if (kind == Kind.LEFT_WITH_ONE_LINK) {
			// A witness would not forward the clients' requests to this member
			List<Integer> linkable = this.cluster.others(replica.memberId());
			linkable.removeIf(
					(other) -> this.cluster.witnesses().kindAt(this.cluster.replica(other).address()).isWitness());
			nodes.remove(linkable.get(this.random.nextInt(linkable.size())));
		}
		for (int node : nodes) {
			if (kind != Kind.LEFT_MUTE) {
				this.cluster.packets().block(node, replica.memberId());
			}
			if (kind != Kind.LEFT_DEAF) {
				this.cluster.packets().block(replica.memberId(), node);
			}
		}
	}

	private static int countWithState(List<SimulatedReplica> group, List<SimulatedReplica> core) {
		return (int) group.stream()
			.filter((replica) -> core.contains(replica) && replica.memberState().isReliable())
			.count();
	}

}
