package dev.viewstamped.internal.protocol.replica.autopilot;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MembershipDecision;
import dev.viewstamped.internal.protocol.model.MembershipDecision.Reason;
import dev.viewstamped.internal.protocol.model.Placement;
import dev.viewstamped.internal.protocol.model.Spread;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.report.MemberHealth;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next change that keeps a group at its size. It is a pure function of what
 * the primary observes. Not in the paper, where an operator decides.
 * <p>
 * A change takes the vote from at most one member.
 * <p>
 * Sets of voters are always ranked by the same criteria, so no change undoes another. In
 * order: more healthy replicas, more eligible ones, at least one with the newest release,
 * a better {@link Spread}, and finally the instance that started last.
 *
 * @param options the size to keep, and how long a replica may be silent
 * @param timing the intervals and timeouts
 * @param keepsSize whether a stopping member keeps its vote if no standby can take it
 * @param maxVoters the largest size that a running replica is configured for. If the
 * group shrank below it, that replica could undo the change as the next primary
 * @param members the members, in ascending order of ID
 * @param standbys the replicas without a vote, of which the one with the highest ID
 * started last
 */
record MembershipPolicy(AutopilotOptions options, ReplicaTiming timing, boolean keepsSize, int maxVoters,
		List<Observed> members, List<Observed> standbys) {

	/**
	 * A replica counts as reliable only if it was heard within this many heartbeats. A
	 * stopping member is replaced only after the same delay, so that other members that
	 * fail or stop at the same moment are noticed first.
	 */
	private static final int NOTICE_HEARTBEATS = 3;

	/** The silence after which a replica that has probably exited loses its place. */
	private static final long EXITED_NANOS = 2_000_000_000L;

	private static final Comparator<List<Observed>> BY_ELIGIBILITY = Comparator
		.comparingLong((voters) -> voters.stream().filter(Observed::isEligible).count());

	private static final Comparator<List<Observed>> BY_RELEASE = Comparator
		.comparing(MembershipPolicy::hasNewestRelease);

	private static final Comparator<List<Observed>> BY_SPREAD = Comparator
		.comparing((voters) -> Spread.of(voters.stream().map((voter) -> voter.traits().placement()).toList()));

	/**
	 * Return the most urgent change that is possible, if any.
	 * @param spreads whether a better {@link Spread} alone justifies moving a vote
	 */
	Optional<MembershipDecision> decide(boolean spreads) {
		return replaceSilent().or(this::grow)
			.or(this::relieveStopping)
			.or(this::release)
			.or(() -> rebalance(spreads))
			.or(this::dismiss);
	}

	/**
	 * Return whether a standby may become a member. It must be eligible, unless no member
	 * has ever been: an application that never reports readiness still needs members.
	 */
	private boolean mayVote(Observed standby) {
		return standby.isEligible()
				|| this.members.stream().noneMatch((member) -> member.isEligible() || member.isStopping());
	}

	private Optional<MembershipDecision> replaceSilent() {
		return this.members.stream()
			.filter(this::isOverdue)
			.findFirst()
			.flatMap((silent) -> best(staying(), this::mayVote)
				.flatMap((standby) -> change(Reason.SILENT_MEMBER, silent, List.of(standby))));
	}

	private Optional<MembershipDecision> removeSilent(long afterNanos) {
		return this.members.stream()
			.filter((member) -> member.missedNanos() >= afterNanos || isOverdue(member))
			.findFirst()
			.flatMap((silent) -> change(Reason.SILENT_MEMBER, silent, List.of()));
	}

	/**
	 * Promote standbys until the group has its configured size.
	 */
	private Optional<MembershipDecision> grow() {
		List<Observed> promoted = new ArrayList<>();
		for (int size = this.members.size(); size < this.options.voters(); size++) {
			best(after(null, promoted), this::mayVote).ifPresent(promoted::add);
		}
		return promoted.isEmpty() ? Optional.empty() : change(Reason.TOO_FEW, null, promoted);
	}

	private Optional<MembershipDecision> relieveStopping() {
		return this.members.stream()
			.filter((member) -> member.stoppingNanos() > noticeNanos())
			.flatMap((member) -> relieve(member).stream())
			.findFirst();
	}

	private Optional<MembershipDecision> relieve(Observed stopping) {
		// Wait at most half of the drain timeout. When that timeout expires, the stopping
		// member exits even if it has not been replaced
		long patienceNanos = Math.min(this.options.replaceAfterNanos(), this.options.drainTimeoutNanos() / 2);
		// If no replica is eligible, wait, and then accept one that was never ready
		boolean hasEligible = Stream.concat(this.members.stream(), this.standbys.stream())
			.anyMatch((replica) -> replica.isEligible() && !isDown(replica));
		if (!hasEligible && stopping.stoppingNanos() < patienceNanos) {
			return Optional.empty();
		}
		Predicate<Observed> allowed = (standby) -> standby.isEligible() || !hasEligible;
		// Give the newest standby time to become ready as the replacement, because a
		// rollout will soon stop the older standbys too
		boolean latestIsUnready = latestFirst().limit(1)
			.anyMatch((standby) -> !isCandidate(standby) || !allowed.test(standby));
		if (latestIsUnready && stopping.stoppingNanos() < patienceNanos / 2) {
			return Optional.empty();
		}
		Optional<Observed> successor = best(staying(), allowed);
		if (successor.isPresent()) {
			return change(Reason.STOPPING, stopping, List.of(successor.get()));
		}
		if (this.keepsSize || this.members.stream().noneMatch((member) -> isReliable(member) && !member.isStopping())) {
			return Optional.empty();
		}
		// Remove the stopping member. If that leaves no quorum, remove a silent one first
		return change(Reason.STOPPING, stopping, List.of()).or(() -> removeSilent(patienceNanos));
	}

	/**
	 * Demote a surplus member, or move a vote to a standby that is a better voter.
	 */
	private Optional<MembershipDecision> rebalance(boolean spreads) {
		if (this.members.stream().anyMatch(Observed::isStopping)) {
			return Optional.empty();
		}
		if (this.members.size() > this.maxVoters) {
			// Demote the member whose removal leaves the best set of voters. On a tie,
			// pick the oldest, which a rollout replaces anyway
			return first(this.members.stream(), (member) -> after(member, List.of()))
				.flatMap((member) -> change(Reason.TOO_MANY, member, List.of()));
		}
		boolean spreadCounts = spreads && this.members.stream().allMatch(this::isReliable);
		if (!spreadCounts && this.members.stream().allMatch(Observed::isEligible) && hasNewestRelease(this.members)) {
			return Optional.empty();
		}
		List<Observed> latestMembers = this.members.reversed();
		Stream<Move> moves = candidates(Observed::isEligible).flatMap(
				(standby) -> latestMembers.stream().flatMap((member) -> move(member, standby, spreadCounts).stream()));
		return first(moves, (move) -> after(move.member(), List.of(move.standby())))
			.flatMap((move) -> change(move.reason(), move.member(), List.of(move.standby())));
	}

	/**
	 * Return a swap of a member with a standby, if it improves the set of voters. The
	 * criteria, in order of priority, are more eligible voters, a voter with the newest
	 * release, and a better spread over failure domains.
	 */
	private Optional<Move> move(Observed member, Observed standby, boolean spreadCounts) {
		List<Observed> next = after(member, List.of(standby));
		Reason reason = Reason.NOT_READY;
		int gain = BY_ELIGIBILITY.compare(next, this.members);
		if (gain == 0) {
			reason = Reason.NEWER_RELEASE;
			gain = BY_RELEASE.compare(next, this.members);
		}
		if (gain == 0 && spreadCounts) {
			reason = Reason.SPREAD;
			gain = BY_SPREAD.compare(next, this.members);
		}
		return (gain > 0) ? Optional.of(new Move(member, standby, reason)) : Optional.empty();
	}

	/**
	 * Return whether any voter runs the newest release. One is needed as the primary,
	 * because older releases may not understand that release's commands.
	 */
	private static boolean hasNewestRelease(List<Observed> voters) {
		return voters.stream().anyMatch((voter) -> voter.traits().newest());
	}

	/**
	 * Mark a stopping standby as leaving, which allows it to exit.
	 */
	private Optional<MembershipDecision> release() {
		return this.standbys.stream()
			.filter((standby) -> standby.isStopping() && !standby.leaving())
			.findFirst()
			.map((standby) -> new MembershipDecision(Reason.LEAVING_STANDBY, standby.replica(), List.of()));
	}

	private Optional<MembershipDecision> dismiss() {
		return this.standbys.stream()
			.filter((standby) -> isOverdue(standby) || (standby.isStopping() && isDown(standby))
					|| hasRestarted(standby))
			.findFirst()
			.map((standby) -> new MembershipDecision(
					(standby.isStopping() || standby.leaving()) ? Reason.STOPPED_STANDBY : Reason.SILENT_STANDBY,
					standby.replica(), List.of()));
	}

	/**
	 * Return whether a standby that is marked as leaving is running normally again. It
	 * has then restarted from its disk, and must be removed so that it can rejoin.
	 */
	private boolean hasRestarted(Observed standby) {
		return standby.leaving() && !standby.isStopping() && isCandidate(standby);
	}

	/**
	 * Return a change, provided that the group has a quorum before and after it.
	 */
	private Optional<MembershipDecision> change(Reason reason, @Nullable Observed removed, List<Observed> promoted) {
		List<Observed> next = after(removed, promoted);
		if (!hasQuorum(this.members) || !hasQuorum(next)) {
			return Optional.empty();
		}
		return Optional.of(new MembershipDecision(reason, (removed != null) ? removed.replica() : null,
				promoted.stream().map(Observed::replica).toList()));
	}

	private boolean hasQuorum(List<Observed> group) {
		return group.stream().filter(this::isReliable).count() >= Configuration.viewChangeQuorum(group.size(),
				Configuration.MAJORITIES);
	}

	/**
	 * Return the allowed standby that is the best addition to the given voters.
	 */
	private Optional<Observed> best(List<Observed> voters, Predicate<Observed> allowed) {
		return first(candidates(allowed).filter((standby) -> !voters.contains(standby)),
				(standby) -> Stream.concat(voters.stream(), Stream.of(standby)).toList());
	}

	/**
	 * Return the choice that results in the best set of voters, or the first on a tie.
	 */
	private <T> Optional<T> first(Stream<T> choices, Function<T, List<Observed>> voters) {
		Comparator<List<Observed>> byQuorum = Comparator
			.comparingLong((group) -> group.stream().filter(this::isReliable).count());
		Comparator<T> order = Comparator.comparing(voters,
				byQuorum.thenComparing(BY_ELIGIBILITY).thenComparing(BY_RELEASE).thenComparing(BY_SPREAD));
		return choices.reduce((best, other) -> (order.compare(other, best) > 0) ? other : best);
	}

	private Stream<Observed> candidates(Predicate<Observed> allowed) {
		return latestFirst().filter(this::isCandidate).filter(allowed);
	}

	/**
	 * Return the members that are not about to lose their votes.
	 */
	private List<Observed> staying() {
		return this.members.stream().filter((member) -> !member.isStopping() && !isOverdue(member)).toList();
	}

	private List<Observed> after(@Nullable Observed removed, List<Observed> promoted) {
		return Stream.concat(this.members.stream().filter((member) -> member != removed), promoted.stream()).toList();
	}

	/**
	 * Return the standbys that are running and not about to stop, newest first.
	 */
	private Stream<Observed> latestFirst() {
		return this.standbys.stream()
			.filter((standby) -> !standby.leaving() && !standby.isStopping() && !isDown(standby))
			.sorted(Comparator.comparingInt((standby) -> -standby.replica().memberId()));
	}

	private boolean isCandidate(Observed standby) {
		return isReliable(standby) && standby.stableNanos() >= this.timing.viewChangeTimeoutNanos();
	}

	private boolean isReliable(Observed replica) {
		return replica.health() == MemberHealth.HEALTHY && replica.stableNanos() >= 0
				&& replica.silentNanos() <= noticeNanos();
	}

	private boolean isDown(Observed replica) {
		return replica.silentNanos() > FailureDetector.SILENT_TIMEOUTS * this.timing.viewChangeTimeoutNanos();
	}

	private boolean isOverdue(Observed replica) {
		return replica.missedNanos() >= this.options.replaceAfterNanos()
				|| (replica.exited() && replica.missedNanos() >= EXITED_NANOS);
	}

	private long noticeNanos() {
		return NOTICE_HEARTBEATS * this.timing.heartbeatIntervalNanos();
	}

	/**
	 * What the primary knows about a replica.
	 *
	 * @param replica its ID and address
	 * @param silentNanos the time since its last message
	 * @param missedNanos the part of that silence since the primary last lacked a quorum,
	 * because earlier silence may have been the primary's fault
	 * @param exited whether its process has probably ended, and its state with it
	 * @param stoppingNanos for how long it has been about to stop, or -1 if it is not
	 * @param leaving whether it is a standby that the group has allowed to exit
	 * @param stableNanos for how long it has followed the log without a problem, or -1 if
	 * it does not
	 * @param health whether it keeps up
	 * @param traits what it runs, and where
	 */
	record Observed(Member replica, long silentNanos, long missedNanos, boolean exited, long stoppingNanos,
			boolean leaving, long stableNanos, MemberHealth health, Traits traits) {

		boolean isEligible() {
			return this.traits.eligible();
		}

		boolean isStopping() {
			return this.stoppingNanos >= 0;
		}

	}

	/**
	 * The properties by which the policy ranks replicas as voters.
	 *
	 * @param eligible whether its application has been ready, and is not stopping
	 * @param newest whether it is eligible, and no eligible replica runs a newer release
	 */
	record Traits(boolean eligible, boolean newest, Placement placement) {
	}

	private record Move(Observed member, Observed standby, Reason reason) {
	}

}
