package dev.viewstamped.internal.protocol.discovery;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of the latest group that this process has been in or has seen, with the
 * evidence that decides which of them may still serve or hold state.
 * <p>
 * A replica has vanished once another process answers at its address, or a platform
 * proves that its instance is gone. Any other silent replica has vanished only if both of
 * the following hold. First, it has reported having no state, or it announced a shutdown
 * that must be over by now. Second, its address refuses connections or has left DNS.
 *
 * @param stopping for each stopping replica, when this process first learned of the stop
 * @param stateless the replicas that have reported having no state since the group last
 * had a quorum, with which they could obtain a newer one
 */
record KnownReplicas(@Nullable GroupSummary group, List<Member> replicas, Map<Member, Long> stopping,
		List<Member> stateless) {

	static final KnownReplicas NONE = new KnownReplicas(null, List.of(), Map.of(), List.of());

	@Nullable UUID groupId() {
		return (this.group != null) ? this.group.id() : null;
	}

	/**
	 * Track the local replica's group, or else the most recent one that was found.
	 * @param resolved whether groups that were found are known to be of this installation
	 */
	KnownReplicas after(Observations seen, boolean resolved) {
		KnownReplicas known = this;
		GroupSummary own = seen.local().group();
		if (own != null) {
			known = adopt(own, seen.local().voters());
		}
		else if (resolved) {
			for (GroupSummary summary : seen.summaries()) {
				known = known.isOutdatedBy(summary) ? known.adopt(summary, List.of()) : known;
			}
		}
		return known.withStops(seen.summaries(), seen.nowNanos()).withAnswers(seen);
	}

	private boolean isOutdatedBy(GroupSummary summary) {
		return this.group == null || summary.hasQuorum() || (this.group.id().equals(summary.id())
				? summary.logPosition().compareTo(this.group.logPosition()) > 0 : !this.group.succeeds(summary.id()));
	}

	/**
	 * Track the replicas of a summary.
	 * @param voters further replicas to track: those whose consent a forced recovery
	 * needs, which may be named only in log entries that are not applied yet
	 */
	KnownReplicas adopt(GroupSummary summary, List<Member> voters) {
		boolean same = summary.id().equals(groupId());
		// A replica that founds a successor during its drain is still stopping
		boolean related = same || (this.group != null && summary.succeeds(this.group.id()));
		return new KnownReplicas(summary,
				Stream.concat(summary.replicas().stream(), voters.stream()).distinct().toList(),
				related ? this.stopping : Map.of(), same ? this.stateless : List.of());
	}

	/**
	 * Count a replica as stopping if any summary says so, as the others may be outdated.
	 */
	KnownReplicas withStops(List<GroupSummary> summaries, long nowNanos) {
		Map<Member, Long> stops = new HashMap<>(this.stopping);
		for (Member replica : this.replicas) {
			if (reportsOn(replica, summaries).anyMatch((report) -> reportsStop(report, replica))) {
				stops.putIfAbsent(replica, nowNanos);
			}
		}
		return new KnownReplicas(this.group, this.replicas, stops, this.stateless);
	}

	private KnownReplicas withAnswers(Observations seen) {
		Map<Member, Long> stops = new HashMap<>(this.stopping);
		stops.keySet().removeIf((replica) -> !this.replicas.contains(replica) || mayHaveRestarted(replica, seen));
		boolean hasQuorum = seen.summaries().stream().anyMatch(GroupSummary::hasQuorum);
		return new KnownReplicas(this.group, this.replicas, stops,
				others(seen).filter((replica) -> !hasQuorum && lacksState(replica, seen.round())).toList());
	}

	private boolean lacksState(Member replica, Round round) {
		return switch (round.result(replica.address())) {
			case ProbeResult.NoGroup _ -> true;
			case ProbeResult.InGroup _ -> false;
			case ProbeResult.OtherInstallation _, ProbeResult.Unmarked _, ProbeResult.Unknown _ ->
				this.stateless.contains(replica);
		};
	}

	/**
	 * Return whether the reports that a replica is not stopping may be about a later
	 * process. A reporter without a quorum may instead have missed the announcement.
	 */
	private boolean mayHaveRestarted(Member replica, Observations seen) {
		boolean current = seen.round().result(replica.address()) instanceof ProbeResult.InGroup
				|| hasBeenStopping(replica, PolicyTiming.REPORT_AGE_NANOS, seen);
		List<GroupSummary> reports = reportsOn(replica, seen.summaries()).toList();
		return reports.stream().noneMatch((report) -> reportsStop(report, replica))
				&& reports.stream().anyMatch((report) -> report.hasQuorum() || current);
	}

	private Stream<GroupSummary> reportsOn(Member replica, List<GroupSummary> summaries) {
		return summaries.stream()
			.filter((it) -> it.id().equals(groupId()) && it.lifecycles().containsKey(replica.memberId()));
	}

	private static boolean reportsStop(GroupSummary summary, Member replica) {
		Lifecycle lifecycle = summary.lifecycles().get(replica.memberId());
		return lifecycle != null && lifecycle.isStopping();
	}

	private boolean hasBeenStopping(Member replica, long durationNanos, Observations seen) {
		Long sinceNanos = this.stopping.get(replica);
		return sinceNanos != null && seen.nowNanos() - sinceNanos >= durationNanos;
	}

	/**
	 * Return the other replicas that hold no state any more.
	 */
	List<Member> vanished(Observations seen) {
		return others(seen).filter((replica) -> hasVanished(replica, seen)).toList();
	}

	/**
	 * Return the other replicas that may still serve or hold state.
	 */
	List<Member> remaining(Observations seen) {
		return others(seen).filter((replica) -> !hasVanished(replica, seen)).toList();
	}

	private Stream<Member> others(Observations seen) {
		return this.replicas.stream().filter((replica) -> !replica.address().equals(seen.round().ownAddress()));
	}

	private boolean hasVanished(Member replica, Observations seen) {
		return switch (seen.round().result(replica.address())) {
			case ProbeResult.InGroup it -> !it.group().id().equals(groupId()) || it.memberId() != replica.memberId();
			case ProbeResult.NoGroup _, ProbeResult.OtherInstallation _ -> true;
			case ProbeResult.Unmarked _, ProbeResult.Unknown _ ->
				PlatformRules.provesGone(seen, replica.address()) || hasExited(replica, seen);
		};
	}

	private boolean hasExited(Member replica, Observations seen) {
		Round round = seen.round();
		boolean stopped = hasBeenStopping(replica, seen.autopilot().drainTimeoutNanos() + PolicyTiming.EXIT_NANOS,
				seen);
		return (stopped || this.stateless.contains(replica)) && (round.hasDropped(replica.address())
				|| round.hasFailed(replica.address(), ProbeResult.Unknown.Cause.REFUSED));
	}

}
