package dev.viewstamped.simulator;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import dev.viewstamped.internal.protocol.model.Configuration;

/**
 * The member sets that must each retain a quorum: the latest epoch, the previous epoch
 * until the latest is known to have started, and any sets that an operator requested.
 */
final class ActiveGroups {

	private final Cluster cluster;

	private final Set<List<String>> requested = new LinkedHashSet<>();

	private long requestedEpoch;

	ActiveGroups(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Record an operator's reconfiguration request.
	 * @param expectedEpoch the epoch that the request would end
	 * @param addresses the addresses of the new members
	 */
	void request(long expectedEpoch, List<String> addresses) {
		if (expectedEpoch >= this.requestedEpoch) {
			if (expectedEpoch > this.requestedEpoch) {
				this.requested.clear();
			}
			this.requestedEpoch = expectedEpoch;
			this.requested.add(List.copyOf(addresses));
		}
	}

	/**
	 * Return whether a requested reconfiguration can still take effect.
	 */
	boolean isRequested() {
		return !this.requested.isEmpty() && this.requestedEpoch >= this.cluster.epochs().latest();
	}

	/**
	 * Return the members of the latest epoch.
	 */
	List<SimulatedReplica> latest() {
		return of(this.cluster.epochs().configuration(this.cluster.epochs().latest()));
	}

	/**
	 * Return all active member sets.
	 */
	List<List<SimulatedReplica>> all() {
		List<List<SimulatedReplica>> result = new ArrayList<>();
		GroupEpochs epochs = this.cluster.epochs();
		long epoch = epochs.latest();
		result.add(latest());
		if (epoch > 0 && !epochs.isChecked(epoch)) {
			result.add(of(epochs.configuration(epoch - 1)));
		}
		if (isRequested()) {
			this.requested.forEach((addresses) -> result.add(at(addresses)));
		}
		return result;
	}

	/**
	 * Return whether every set can tolerate losing the state of the given replica.
	 * @param victim the replica
	 */
	boolean mayLose(SimulatedReplica victim) {
		return all().stream().allMatch((group) -> !group.contains(victim) || down(group) < (group.size() - 1) / 2);
	}

	/**
	 * Return whether a member set has no more failures than it can tolerate.
	 * @param addresses the addresses of the members
	 */
	boolean isSafe(List<String> addresses) {
		List<SimulatedReplica> group = at(addresses);
		return group.size() == addresses.size() && down(group) <= (group.size() - 1) / 2;
	}

	private static long down(List<SimulatedReplica> group) {
		return group.stream().filter((replica) -> replica.memberState().isDown()).count();
	}

	private List<SimulatedReplica> of(@org.jspecify.annotations.Nullable Configuration configuration) {
		if (configuration == null) {
			return this.cluster.replicas().subList(0, this.cluster.options().replicas());
		}
		return configuration.members()
			.stream()
			.map((member) -> this.cluster.find(member.memberId()))
			.filter(Objects::nonNull)
			.map(Objects::requireNonNull)
			.toList();
	}

	private List<SimulatedReplica> at(List<String> addresses) {
		return this.cluster.present().stream().filter((replica) -> addresses.contains(replica.address())).toList();
	}

}
