package dev.viewstamped.internal.protocol.discovery;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.GroupAge;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * One lookup of the addresses, and the probes that followed it.
 *
 * @param startedNanos the monotonic time at which the lookup began
 * @param answer the addresses that the lookup returned
 * @param lookupProblem why the lookup failed, in which case the answer is empty
 * @param ownAddress the address of this instance, or an empty string if it is not known
 * yet
 * @param results the result for each of the {@link Discoverer#targets}
 */
public record Round(long startedNanos, List<String> answer, @Nullable String lookupProblem, String ownAddress,
		Map<String, ProbeResult> results) {

	public Round {
		answer = answer.stream().distinct().sorted().toList();
		results = Collections.unmodifiableMap(new TreeMap<>(results));
	}

	/**
	 * Return the result for an address, which need not have been probed.
	 */
	ProbeResult result(String address) {
		return this.results.getOrDefault(address, new ProbeResult.Unknown("not asked yet"));
	}

	boolean hasFailed(String address, ProbeResult.Unknown.Cause cause) {
		return result(address) instanceof ProbeResult.Unknown it && it.cause() == cause;
	}

	/**
	 * Return whether an address has disappeared, which means that a successful DNS lookup
	 * did not return it. An address that accepted the connection but answered too slowly
	 * still has a process, and has not disappeared.
	 */
	boolean hasDropped(String address) {
		return this.lookupProblem == null && !this.answer.contains(address)
				&& !hasFailed(address, ProbeResult.Unknown.Cause.SLOW);
	}

	/**
	 * Return, for each group that has answered, the summary from its best informed
	 * replica. The oldest group comes first.
	 */
	public Map<UUID, GroupSummary> groups() {
		Map<UUID, GroupSummary> groups = new TreeMap<>(GroupAge.OLDEST_FIRST);
		replicas().forEach((it) -> groups.merge(it.group().id(), it.group(), GroupSummary::orBetter));
		return groups;
	}

	/** Return the local replica's group as its best informed replica sees it. */
	GroupSummary bestInformed(GroupSummary local) {
		return local.orBetter(groups().getOrDefault(local.id(), local));
	}

	List<GroupSummary> runningGroups() {
		return groups().values().stream().filter((group) -> !group.stopped()).toList();
	}

	List<GroupSummary> rivalsOf(GroupSummary own) {
		return runningGroups().stream().filter((group) -> !group.id().equals(own.id())).toList();
	}

	Action join(GroupSummary group) {
		return new Action.Join(group.id(), addressesOf(group.id()));
	}

	public List<String> addressesOf(UUID groupId) {
		return replicas().filter((it) -> it.group().id().equals(groupId))
			.map(ProbeResult.InGroup::address)
			.filter((address) -> !address.isEmpty())
			.distinct()
			.toList();
	}

	/**
	 * Return where the other replicas of a replica's group have answered. If two claim
	 * one ID, the better informed one comes last.
	 */
	public List<Member> peersOf(ReplicaReport own) {
		return replicasOf(own.groupId()).filter((it) -> it.memberId() != own.memberId() && !it.address().isEmpty())
			.sorted(Comparator.comparing(ProbeResult.InGroup::group, Copies.BY_STANDING))
			.map((it) -> new Member(it.memberId(), it.address()))
			.toList();
	}

	/** Return the answers of a group's replicas that have not stopped. */
	Stream<ProbeResult.InGroup> replicasOf(UUID groupId) {
		return replicas().filter((it) -> it.group().id().equals(groupId) && !it.group().stopped());
	}

	boolean hasSlowProbe() {
		return this.results.keySet().stream().anyMatch((it) -> hasFailed(it, ProbeResult.Unknown.Cause.SLOW));
	}

	Stream<ProbeResult.InGroup> replicas() {
		return this.results.values()
			.stream()
			.filter(ProbeResult.InGroup.class::isInstance)
			.map(ProbeResult.InGroup.class::cast)
			// Skip this instance's answer to its own probe, which may be outdated
			.filter((it) -> !it.address().equals(this.ownAddress));
	}

}
