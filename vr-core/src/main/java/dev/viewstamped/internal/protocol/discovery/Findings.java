package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;

/**
 * What discovery tells a forced recovery about the other replicas of the last group that
 * this process knew.
 *
 * @param vanished the IDs of the replicas whose state is gone, so that an automatic
 * recovery need not wait for them. Empty unless the group has stalled
 * @param awaited the replicas that may still serve or hold state
 * @param ahead the replicas that have a more recent log than the local replica, but are
 * missing from its membership, so that a forced recovery would overlook them
 * @param stall since when the same replicas have seemed to be gone
 */
public record Findings(Set<Integer> vanished, List<Member> awaited, List<Member> ahead, Debounce stall) {

	public static final Findings NONE = new Findings(Set.of(), List.of(), List.of(), Debounce.NONE);

	Findings after(Observations seen, KnownReplicas known) {
		GroupSummary own = seen.local().group();
		List<Member> gone = (own != null && seen.settings().continues() && hasStalled(seen.round(), own))
				? known.vanished(seen) : List.of();
		// Report replicas as gone only after several rounds agree. Probes are not
		// simultaneous, so one round can miss state that moves between two instances
		Debounce sameGone = this.stall.observe(gone, seen.nowNanos());
		Set<Integer> ids = sameGone.hasLasted(PolicyTiming.PATIENCE_NANOS, seen.nowNanos())
				? gone.stream().map(Member::memberId).collect(Collectors.toSet()) : Set.of();
		return new Findings(ids, known.remaining(seen), (own != null) ? aheadOf(own, seen) : List.of(), sameGone);
	}

	private static List<Member> aheadOf(GroupSummary own, Observations seen) {
		return seen.round()
			.replicasOf(own.id())
			.filter((it) -> it.group().logPosition().compareTo(own.logPosition()) > 0
					&& !(seen.settings().durable() ? own.lists(it.memberId()) : own.addresses().contains(it.address())))
			.map((it) -> new Member(it.memberId(), it.address()))
			.toList();
	}

	/**
	 * Return whether this replica's group is stuck, so that this replica may force a
	 * recovery. That requires that the group has no quorum, no replica is fetching state,
	 * and every discovered instance has answered or refused the connection. It also
	 * requires that no replica has a more recent log, whose entries could be lost.
	 */
	private static boolean hasStalled(Round round, GroupSummary own) {
		boolean answered = round.lookupProblem() == null && round.answer()
			.stream()
			.allMatch((address) -> round.hasFailed(address, ProbeResult.Unknown.Cause.REFUSED)
					|| !(round.result(address) instanceof ProbeResult.Unknown
							|| round.result(address) instanceof ProbeResult.Unmarked));
		boolean fetching = round.results()
			.values()
			.stream()
			.anyMatch((it) -> it instanceof ProbeResult.NoGroup other && other.fetching());
		return answered && !fetching && !own.hasQuorum() && round.replicas()
			.noneMatch((other) -> other.group().succeeds(own.id()) || (other.group().id().equals(own.id())
					&& (other.group().hasQuorum() || other.group().logPosition().compareTo(own.logPosition()) > 0)));
	}

}
