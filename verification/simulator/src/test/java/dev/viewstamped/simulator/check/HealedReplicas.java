package dev.viewstamped.simulator.check;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.simulator.network.PacketSimulator;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;

/**
 * Tracks which replicas must converge once the faults stop, given that some replicas may
 * be left permanently faulty.
 */
public final class HealedReplicas {

	private final Cluster cluster;

	private List<SimulatedReplica> faulty = List.of();

	public HealedReplicas(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Set the replicas that remain faulty after the faults stop.
	 */
	public void leaveFaulty(List<SimulatedReplica> bad) {
		this.faulty = List.copyOf(bad);
	}

	/**
	 * Return the replicas that must converge once the faults stop.
	 * @return all replicas except those left faulty
	 */
	public List<SimulatedReplica> core() {
		return this.cluster.present().stream().filter((replica) -> !this.faulty.contains(replica)).toList();
	}

	/**
	 * Return the members of the core. If a member outside the core remains primary
	 * because it reaches a quorum, include it and exclude the members that it cannot
	 * reach, which may legitimately lag.
	 */
	public List<SimulatedReplica> requiredToConverge() {
		List<SimulatedReplica> members = this.cluster.members();
		SimulatedReplica primary = this.cluster.primary();
		List<SimulatedReplica> result = new ArrayList<>(core());
		result.retainAll(members);
		if (primary == null || result.contains(primary) || !members.contains(primary)) {
			return result;
		}
		result.removeIf((replica) -> !isReachedByPrimary(replica));
		result.add(primary);
		return result;
	}

	/**
	 * Return how many of the members that must converge are healed and keep the state.
	 */
	public long countWithState() {
		return requiredToConverge().stream().filter(core()::contains).filter(SimulatedReplica::keepsState).count();
	}

	/**
	 * Return whether a healed replica can exchange messages with the primary, which may
	 * itself be faulty.
	 */
	boolean isReachedByPrimary(SimulatedReplica replica) {
		SimulatedReplica primary = this.cluster.primary();
		PacketSimulator packets = this.cluster.packets();
		return primary == null || core().contains(primary)
				|| !(primary.isPaused() || packets.isBlocked(replica.memberId(), primary.memberId())
						|| packets.isBlocked(primary.memberId(), replica.memberId()));
	}

}
