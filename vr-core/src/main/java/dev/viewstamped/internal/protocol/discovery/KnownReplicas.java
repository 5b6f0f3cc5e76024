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
 * A replica is gone once another process answers at its address. It is also gone if it
 * has reported having no state, or its announced shutdown must be over, and its address
 * now refuses connections or has left DNS. A DNS answer without that address is more
 * recent than the exit, so it lists any instance that has taken over. Nothing else proves
 * that a silent replica is gone.
 */
final class KnownReplicas {

	/** The time that a process gets to exit after its drain. */
	private static final long EXIT_NANOS = 10_000_000_000L;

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
	 * Adopt the replicas that a summary names, unless a later one is known.
	 */
	void onSummary(GroupSummary summary) {
		GroupSummary known = this.group;
		if (known == null || summary.hasQuorum() || (known.id().equals(summary.id())
				? summary.logPosition().compareTo(known.logPosition()) > 0 : !known.succeeds(summary.id()))) {
			adopt(summary);
		}
	}

	/**
	 * Adopt the replicas that this process's own replica knows.
	 * @param voters the replicas that its forced recovery asks, which may include some
	 * that only unapplied log entries name
	 */
	void onOwn(GroupSummary own, Collection<Member> voters) {
		adopt(own);
		this.replicas.addAll(voters);
	}

	private void adopt(GroupSummary summary) {
		if (!summary.id().equals(groupId())) {
			this.stopping.clear();
			this.stateless.clear();
		}
		this.group = summary;
		this.replicas.clear();
		this.replicas.addAll(summary.replicas());
	}

	/**
	 * Record which replicas are stopping. One report suffices, because the other
	 * reporters may have been cut off.
	 */
	void onLifecycles(List<GroupSummary> summaries, long nowNanos) {
		this.stopping.keySet().retainAll(this.replicas);
		for (Member replica : this.replicas) {
			List<Lifecycle> stages = summaries.stream()
				.filter((summary) -> summary.id().equals(groupId()))
				.flatMap((summary) -> Stream.ofNullable(summary.lifecycles().get(replica.memberId())))
				.toList();
			if (stages.stream().anyMatch(Lifecycle::isStopping)) {
				this.stopping.putIfAbsent(replica, nowNanos);
			}
			else if (!stages.isEmpty()) {
				this.stopping.remove(replica);
			}
		}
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
