package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MembershipDecision;
import dev.viewstamped.internal.protocol.model.MembershipDecision.Reason;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.port.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.port.MemberHealth;
import dev.viewstamped.internal.protocol.replica.port.ReplicaTiming;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next change that keeps a group at its size. It is a pure function of what
 * the primary observes. Not in the paper, where an operator decides.
 * <p>
 * A change takes the vote from at most one member, and never from the only one.
 * Successive configurations therefore share a member, through which the others find the
 * new epoch even after all have restarted from their disks.
 *
 * @param options the size to keep, and how long a replica may be silent
 * @param timing the intervals and timeouts
 * @param members the members, in ascending order of ID
 * @param standbys the replicas without a vote, of which the one with the highest ID
 * started last
 */
record MembershipPolicy(AutopilotOptions options, ReplicaTiming timing, List<Observed> members,
		List<Observed> standbys) {

	/**
	 * A change relies only on replicas that were heard within this many heartbeats, and
	 * follows a stop no sooner. It thus takes account of whatever has crashed or stopped
	 * at the same moment.
	 */
	private static final int NOTICE_HEARTBEATS = 3;

	/**
	 * Return the most urgent change that is possible, if any.
	 */
	Optional<MembershipDecision> decide() {
		return replaceSilent().or(this::grow).or(this::relieveStopping).or(this::rebalance).or(this::dismiss);
	}

	private Optional<MembershipDecision> replaceSilent() {
		return candidates(1).isEmpty() ? Optional.empty()
				: removeSilent(this.options.replaceAfterNanos(), candidates(1));
	}

	private Optional<MembershipDecision> removeSilent(long afterNanos, List<Observed> promoted) {
		return this.members.stream()
			.filter((member) -> member.missedNanos() >= afterNanos)
			.findFirst()
			.flatMap((silent) -> change(Reason.SILENT_MEMBER, silent, promoted));
	}

	/**
	 * A member with a newer release is about to become the primary, and may aim at a
	 * smaller size. Growing before that could undo its changes without end.
	 */
	private Optional<MembershipDecision> grow() {
		if (this.members.stream().anyMatch((member) -> member.newer() && isReliable(member))) {
			return Optional.empty();
		}
		List<Observed> promoted = candidates(Math.max(0, this.options.members() - this.members.size()));
		return promoted.isEmpty() ? Optional.empty() : change(Reason.TOO_FEW, null, promoted);
	}

	private Optional<MembershipDecision> relieveStopping() {
		return this.members.stream()
			.filter((member) -> member.stoppingNanos() > noticeNanos())
			.flatMap((member) -> relieve(member).stream())
			.findFirst();
	}

	private Optional<MembershipDecision> relieve(Observed stopping) {
		// The stopping member exits with its vote if its drain times out
		long patienceNanos = Math.min(this.options.replaceAfterNanos(), this.options.drainTimeoutNanos() / 2);
		// In a rollout, the earlier standbys are about to stop too
		boolean latestIsUnready = latestFirst().limit(1).anyMatch((standby) -> !isCandidate(standby));
		if (latestIsUnready && stopping.stoppingNanos() < patienceNanos / 2) {
			return Optional.empty();
		}
		if (!candidates(1).isEmpty()) {
			return change(Reason.STOPPING, stopping, candidates(1));
		}
		if (this.members.stream().noneMatch((member) -> isReliable(member) && !member.isStopping())) {
			return Optional.empty();
		}
		// If the rest would be no quorum, the stop would otherwise end the group
		return change(Reason.STOPPING, stopping, List.of()).or(() -> removeSilent(patienceNanos, List.of()));
	}

	/**
	 * Give up a surplus vote, or move one to a newer release, whose commands only a
	 * primary with that release can execute.
	 */
	private Optional<MembershipDecision> rebalance() {
		if (this.members.stream().anyMatch(Observed::isStopping)) {
			return Optional.empty();
		}
		Optional<Observed> unreliable = this.members.stream().filter((member) -> !isReliable(member)).findFirst();
		if (this.members.size() > this.options.members()) {
			// In a rollout, the earliest member still has the former settings
			return change(Reason.TOO_MANY, unreliable.orElse(this.members.get(0)), List.of());
		}
		Observed dispensable = unreliable.orElse(this.members.get(this.members.size() - 1));
		return latestFirst()
			.filter((standby) -> standby.newer() && isCandidate(standby)
					&& this.members.stream().noneMatch(Observed::newer))
			.findFirst()
			.flatMap((standby) -> change(Reason.NEWER_RELEASE, dispensable, List.of(standby)));
	}

	private Optional<MembershipDecision> dismiss() {
		return this.standbys.stream()
			.filter((standby) -> isOverdue(standby) || (standby.isStopping() && isDown(standby)))
			.findFirst()
			.map((standby) -> new MembershipDecision(
					standby.isStopping() ? Reason.STOPPED_STANDBY : Reason.SILENT_STANDBY, standby.replica(),
					List.of()));
	}

	/**
	 * Return a change, provided that the group has a quorum before and after it.
	 */
	private Optional<MembershipDecision> change(Reason reason, @Nullable Observed removed, List<Observed> promoted) {
		List<Observed> next = new ArrayList<>(this.members);
		next.remove(removed);
		next.addAll(promoted);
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

	private List<Observed> candidates(int limit) {
		return latestFirst().filter(this::isCandidate).limit(limit).toList();
	}

	/**
	 * Return the standbys that are running and not about to stop.
	 */
	private Stream<Observed> latestFirst() {
		return this.standbys.stream()
			.filter((standby) -> !standby.isStopping() && !isDown(standby))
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
		return replica.missedNanos() >= this.options.replaceAfterNanos();
	}

	private long noticeNanos() {
		return NOTICE_HEARTBEATS * this.timing.heartbeatIntervalNanos();
	}

	/**
	 * What the primary knows about a replica.
	 *
	 * @param replica its ID and address
	 * @param silentNanos the time since its last message
	 * @param missedNanos the part of that time since the observer last lacked a quorum,
	 * before which the fault may have been the observer's
	 * @param stoppingNanos for how long it has been about to stop, or -1 if it is not
	 * @param stableNanos for how long it has followed the log without a problem, or -1 if
	 * it does not
	 * @param health whether it keeps up
	 * @param newer whether it runs a newer release than the primary
	 */
	record Observed(Member replica, long silentNanos, long missedNanos, long stoppingNanos, long stableNanos,
			MemberHealth health, boolean newer) {

		boolean isStopping() {
			return this.stoppingNanos >= 0;
		}

	}

}
