package dev.viewstamped.simulator.fault;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.simulator.check.ExpectedQuorums;
import dev.viewstamped.simulator.check.GroupEpochs;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;

/**
 * The member sets that must each retain a quorum: the latest epoch, the previous epoch
 * until the latest is known to have started, and any sets that an operator requested.
 */
public final class ActiveGroups {

	private final Cluster cluster;

	private final Set<Request> requested = new LinkedHashSet<>();

	private long requestedEpoch;

	public ActiveGroups(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Record an operator's reconfiguration request.
	 * @param expectedEpoch the epoch that the request would end
	 * @param addresses the addresses of the new members
	 * @param limit the new limit of the replication quorum, or 0 for none
	 */
	void request(long expectedEpoch, List<String> addresses, int limit) {
		if (expectedEpoch >= this.requestedEpoch) {
			if (expectedEpoch > this.requestedEpoch) {
				this.requested.clear();
			}
			this.requestedEpoch = expectedEpoch;
			this.requested.add(new Request(List.copyOf(addresses), limit));
		}
	}

	/**
	 * Return whether a requested reconfiguration can still take effect.
	 */
	public boolean isRequested() {
		return !this.requested.isEmpty() && this.requestedEpoch >= this.cluster.epochs().latest();
	}

	/**
	 * Return the members of the latest epoch.
	 */
	public List<SimulatedReplica> latest() {
		return latestGroup().members();
	}

	public Group latestGroup() {
		return of(this.cluster.epochs().configuration(this.cluster.epochs().latest()));
	}

	/**
	 * Return all active member sets.
	 */
	List<Group> all() {
		List<Group> result = new ArrayList<>();
		GroupEpochs epochs = this.cluster.epochs();
		long epoch = epochs.latest();
		result.add(latestGroup());
		if (epoch > 0 && !epochs.isChecked(epoch)) {
			result.add(of(epochs.configuration(epoch - 1)));
		}
		if (isRequested()) {
			this.requested.forEach((request) -> result.add(at(request.addresses(), request.limit())));
		}
		return result;
	}

	/**
	 * Return whether every set can tolerate losing the state of the given replica, and no
	 * entry that a witness has dropped would be lost with it.
	 */
	public boolean mayLose(SimulatedReplica victim) {
		return all().stream().allMatch((group) -> !group.members().contains(victim) || group.spare() > 0)
				&& this.cluster.witnessChecker().supply().isObtainableFrom((replica) -> replica != victim);
	}

	/**
	 * Return whether a member set has no more failures than it can tolerate.
	 * @param addresses the addresses of the members
	 * @param limit the limit of the replication quorum, or 0 for none
	 */
	boolean isSafe(List<String> addresses, int limit) {
		Group group = at(addresses, limit);
		return group.members().size() == addresses.size() && group.spare() >= 0;
	}

	private Group of(@org.jspecify.annotations.Nullable Configuration configuration) {
		if (configuration == null) {
			return new Group(this.cluster.replicas().subList(0, this.cluster.options().replicas()), 0);
		}
		List<SimulatedReplica> members = configuration.members()
			.stream()
			.map((member) -> this.cluster.find(member.memberId()))
			.filter(Objects::nonNull)
			.map(Objects::requireNonNull)
			.toList();
		return new Group(members, configuration.replicationQuorumMax());
	}

	private Group at(List<String> addresses, int limit) {
		return new Group(
				this.cluster.present().stream().filter((replica) -> addresses.contains(replica.address())).toList(),
				limit);
	}

	/**
	 * A member set and the limit of its replication quorum, which is 0 if there is none.
	 */
	public record Group(List<SimulatedReplica> members, int limit) {

		public ExpectedQuorums quorums() {
			return new ExpectedQuorums(this.members.size(), this.limit);
		}

		/**
		 * Return how many more members may lose their state.
		 */
		long spare() {
			return quorums().toleratedFailures()
					- this.members.stream().filter((replica) -> replica.memberState().isDown()).count();
		}

	}

	private record Request(List<String> addresses, int limit) {

	}

}
