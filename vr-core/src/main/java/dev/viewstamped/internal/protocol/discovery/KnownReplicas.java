package dev.viewstamped.internal.protocol.discovery;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the replicas of the latest group that this process has been in or has seen, and
 * decides which of them may still serve or hold state.
 * <p>
 * A replica is gone once another process answers at its address. A silent replica is gone
 * only if both of the following hold. First, it has reported having no state, or it
 * announced a shutdown that must be over by now. Second, its address refuses connections
 * or has left DNS.
 */
final class KnownReplicas {

	/** The time that a process gets to exit after its drain. */
	private static final long EXIT_NANOS = 10_000_000_000L;

	/**
	 * How long after a stop was announced a report may still predate it. A replica
	 * repeats another's stage for 5 s, and a round of probes takes some seconds more.
	 */
	private static final long REPORT_AGE_NANOS = 10_000_000_000L;

	private final long stopNanos;

	private @Nullable GroupSummary group;

	private final Set<Member> replicas = new LinkedHashSet<>();

	/** For each stopping replica, when this process first learned that it is stopping. */
	private final Map<Member, Long> stopping = new HashMap<>();

	/** The replicas that reported having no state since the group last had a quorum. */
	private final Set<Member> stateless = new HashSet<>();

	KnownReplicas(long drainTimeoutNanos) {
		this.stopNanos = drainTimeoutNanos + EXIT_NANOS;
	}

	@Nullable UUID groupId() {
		return (this.group != null) ? this.group.id() : null;
	}

	List<String> addresses() {
		return this.replicas.stream().map(Member::address).toList();
	}

	/**
	 * Track the replicas that another instance has reported for its group, unless more
	 * recent information is already known.
	 */
	void onSummary(GroupSummary summary) {
		GroupSummary known = this.group;
		if (known == null || summary.hasQuorum() || (known.id().equals(summary.id())
				? summary.logPosition().compareTo(known.logPosition()) > 0 : !known.succeeds(summary.id()))) {
			adopt(summary);
		}
	}

	/**
	 * Track the replicas that the local replica reports for its group.
	 * @param voters further replicas to track: those whose consent a forced recovery
	 * needs, which may be named only in log entries that are not applied yet
	 */
	void onOwn(GroupSummary own, Collection<Member> voters) {
		adopt(own);
		this.replicas.addAll(voters);
	}

	private void adopt(GroupSummary summary) {
		UUID known = groupId();
		if (!summary.id().equals(known)) {
			// A replica that founds a successor during its drain is still stopping
			if (known == null || !summary.succeeds(known)) {
				this.stopping.clear();
			}
			this.stateless.clear();
		}
		this.group = summary;
		this.replicas.clear();
		this.replicas.addAll(summary.replicas());
	}

	/**
	 * Record which replicas are shutting down. A replica counts as stopping if any
	 * summary says so, because the other summaries may be out of date.
	 */
	void onLifecycles(Round round, List<GroupSummary> summaries, long nowNanos) {
		this.stopping.keySet().retainAll(this.replicas);
		summaries.forEach((summary) -> onStops(summary, nowNanos));
		for (Member replica : this.replicas) {
			List<GroupSummary> reports = summaries.stream()
				.filter((it) -> it.id().equals(groupId()) && it.lifecycles().containsKey(replica.memberId()))
				.toList();
			if (reports.stream().noneMatch((report) -> reportsStop(report, replica))
					&& reports.stream().anyMatch((report) -> mayHaveRestarted(replica, report, round, nowNanos))) {
				this.stopping.remove(replica);
			}
		}
	}

	/** Record the replicas that a summary of the tracked group reports as stopping. */
	void onStops(GroupSummary summary, long nowNanos) {
		for (Member replica : this.replicas) {
			if (summary.id().equals(groupId()) && reportsStop(summary, replica)) {
				this.stopping.putIfAbsent(replica, nowNanos);
			}
		}
	}

	private static boolean reportsStop(GroupSummary summary, Member replica) {
		Lifecycle lifecycle = summary.lifecycles().get(replica.memberId());
		return lifecycle != null && lifecycle.isStopping();
	}

	/**
	 * Return whether a report that a replica is not stopping may be about a later
	 * process. A reporter without a quorum may instead have missed the announcement.
	 */
	private boolean mayHaveRestarted(Member replica, GroupSummary report, Round round, long nowNanos) {
		return report.hasQuorum() || round.result(replica.address()) instanceof ProbeResult.InGroup
				|| nowNanos - this.stopping.getOrDefault(replica, nowNanos) >= REPORT_AGE_NANOS;
	}

	/**
	 * Record which replicas have reported having no state. The record is cleared whenever
	 * the group has a quorum, because they could then obtain newer state.
	 */
	void onAnswers(Round round, boolean hasQuorum) {
		this.stateless
			.addAll(others(round).filter((it) -> round.result(it.address()) instanceof ProbeResult.NoGroup).toList());
		this.stateless.removeIf((it) -> hasQuorum || !this.replicas.contains(it)
				|| round.result(it.address()) instanceof ProbeResult.InGroup);
	}

	void forget() {
		this.group = null;
		this.replicas.clear();
	}

	/**
	 * Return the other replicas that hold no state any more.
	 */
	List<Member> vanished(Round round, long nowNanos) {
		return others(round).filter((replica) -> hasVanished(replica, round, nowNanos)).toList();
	}

	/**
	 * Return the other replicas that may still serve or hold state.
	 */
	List<Member> remaining(Round round, long nowNanos) {
		return others(round).filter((replica) -> !hasVanished(replica, round, nowNanos)).toList();
	}

	private Stream<Member> others(Round round) {
		return this.replicas.stream().filter((replica) -> !replica.address().equals(round.ownAddress()));
	}

	private boolean hasVanished(Member replica, Round round, long nowNanos) {
		ProbeResult result = round.result(replica.address());
		if (result instanceof ProbeResult.InGroup it) {
			return !it.group().id().equals(groupId()) || it.memberId() != replica.memberId();
		}
		if (result instanceof ProbeResult.NoGroup || result instanceof ProbeResult.OtherInstallation) {
			return true;
		}
		Long sinceNanos = this.stopping.get(replica);
		boolean stopped = sinceNanos != null && nowNanos - sinceNanos >= this.stopNanos;
		return (stopped || this.stateless.contains(replica)) && (round.hasDropped(replica.address())
				|| round.hasFailed(replica.address(), ProbeResult.Unknown.Cause.REFUSED));
	}

}
