package dev.viewstamped.internal.protocol.discovery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupAge;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.AutopilotReport;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.GroupFacts;
import dev.viewstamped.internal.protocol.replica.report.MembershipReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * A replica's description of its group, sent in response to a discovery probe.
 *
 * @param facts the group ID, and what the replica holds
 * @param ancestry the groups that it has replaced in forced recoveries
 * @param epoch the replica's epoch
 * @param checked whether the reconfiguration that started the epoch is complete
 * @param replicas the members, and the standbys that are not leaving
 * @param voters how many of those replicas are members, which come first
 * @param hasQuorum whether the replica is in contact with a quorum
 * @param activity whether the replica runs
 * @param logPosition how recent its log is
 * @param lifecycles the stages of the replicas' applications by ID, as far as it knows
 * them
 */
public record GroupSummary(GroupFacts facts, GroupAncestry ancestry, long epoch, boolean checked, List<Member> replicas,
		int voters, boolean hasQuorum, Activity activity, Viewstamp logPosition, Map<Integer, Lifecycle> lifecycles) {

	/**
	 * Summarize a report.
	 * @return the summary, or {@code null} if there is no replica or it has no state
	 */
	public static @Nullable GroupSummary of(@Nullable ReplicaReport report) {
		if (report == null) {
			return null;
		}
		// A standby reports RECOVERING even if it has part of the log, so check its
		// op-number instead of its status
		boolean hasLog = report.configuration().contains(report.memberId()) ? report.status() != Status.RECOVERING
				: report.opNumber() > 0;
		if (!hasLog || report.groupId().equals(Header.NO_GROUP)) {
			return null;
		}
		MembershipReport membership = report.membership();
		List<Member> replicas = new ArrayList<>(report.configuration().members());
		membership.standbys()
			.stream()
			.filter((standby) -> !standby.leaving())
			.forEach((standby) -> replicas.add(new Member(standby.memberId(), standby.address())));
		AutopilotReport autopilot = membership.autopilot();
		return new GroupSummary(GroupFacts.of(report), membership.recovery().ancestry(), report.configuration().epoch(),
				report.configuration().epoch() == 0 || membership.change().phase() == GroupChange.Phase.COMPLETE,
				replicas, report.configuration().size(), report.status().hasLog() && report.quorum().hasQuorum(),
				activityOf(report), (autopilot != null) ? autopilot.logPosition() : Viewstamp.ZERO,
				(autopilot != null) ? autopilot.lifecycles() : Map.of());
	}

	private static Activity activityOf(ReplicaReport report) {
		if (report.status() != Status.STOPPED) {
			return Activity.RUNNING;
		}
		return (report.condition() instanceof Condition.Discovering) ? Activity.RESUMING : Activity.STOPPED;
	}

	public UUID id() {
		return this.facts.groupId();
	}

	public GroupFacts.Pair comparedWith(GroupSummary other) {
		return new GroupFacts.Pair(this.facts, other.facts);
	}

	/**
	 * Return whether this group has replaced another in a forced recovery.
	 */
	boolean succeeds(UUID groupId) {
		return this.ancestry.predecessors().contains(groupId);
	}

	/**
	 * Return why this group in memory mode must yield to another. Of two running groups,
	 * exactly one does.
	 * @return the reason, or {@code null} if this group continues
	 */
	public Condition.Yielded.@Nullable Reason yieldsTo(GroupSummary other) {
		return byAncestryOr(GroupSummary::yieldsToUnrelated, other);
	}

	/**
	 * Return why this durable group must yield to another. Both may first wait for a
	 * quorum.
	 * @return the reason, or {@code null} if this group continues
	 */
	Condition.Yielded.@Nullable Reason yieldsDirectoriesTo(GroupSummary other) {
		return byAncestryOr(GroupSummary::yieldsToUnrelatedDirectories, other);
	}

	private Condition.Yielded.@Nullable Reason byAncestryOr(Precedence ifUnrelated, GroupSummary other) {
		if (other.stopped() || other.id().equals(id()) || succeeds(other.id())) {
			return null;
		}
		if (other.succeeds(id())) {
			return Condition.Yielded.Reason.PREDECESSOR;
		}
		return ifUnrelated.whyYields(this, other);
	}

	private Condition.Yielded.@Nullable Reason yieldsToUnrelated(GroupSummary other) {
		boolean younger = isYoungerThan(other);
		// If only one group has a quorum, it wins. The exception is a younger group that
		// formed with instances missing (provisional), which always yields to the older
		// one
		if (this.hasQuorum != other.hasQuorum && !GroupAge.isProvisional(younger ? id() : other.id())) {
			return this.hasQuorum ? null : Condition.Yielded.Reason.NO_QUORUM;
		}
		return younger ? Condition.Yielded.Reason.YOUNGER : null;
	}

	/**
	 * Decide between unrelated durable groups. Their directories return in any order, so
	 * neither a stale disk nor a stray instance may win just because the other group has
	 * yet to regain its quorum.
	 */
	private Condition.Yielded.@Nullable Reason yieldsToUnrelatedDirectories(GroupSummary other) {
		boolean younger = isYoungerThan(other);
		boolean startTogether = this.voters == 1 && other.voters == 1 && !this.hasQuorum && !other.hasQuorum;
		if (startTogether || (younger ? this : other).isStillProvisional()) {
			return younger ? Condition.Yielded.Reason.YOUNGER : null;
		}
		if (!other.hasQuorum || other.isSmallerThan(this)) {
			return null;
		}
		if (isSmallerThan(other)) {
			return Condition.Yielded.Reason.SMALLER;
		}
		if (!this.hasQuorum) {
			return Condition.Yielded.Reason.NO_QUORUM;
		}
		return younger ? Condition.Yielded.Reason.YOUNGER : null;
	}

	private boolean isYoungerThan(GroupSummary other) {
		return GroupAge.OLDEST_FIRST.compare(id(), other.id()) > 0;
	}

	/** Return whether the group is provisional, and cannot have had three voters yet. */
	boolean isStillProvisional() {
		return GroupAge.isProvisional(id()) && this.voters < Configuration.MIN_FAULT_TOLERANT && this.epoch <= 1;
	}

	/**
	 * Return whether this group has fewer voters than another, and too few to lose one.
	 */
	boolean isSmallerThan(GroupSummary other) {
		return this.voters < Math.min(other.voters, Configuration.MIN_FAULT_TOLERANT);
	}

	/**
	 * Return whether another group looks like the instances of this one, started without
	 * their volumes: it was formed empty after this one, and neither is small.
	 */
	boolean mayBeShadowedBy(GroupSummary other) {
		boolean formedEmpty = !GroupAge.isRestored(other.id()) && other.ancestry.predecessors().isEmpty();
		return formedEmpty && Math.min(this.voters, other.voters) >= Configuration.MIN_FAULT_TOLERANT
				&& GroupAge.OLDEST_FIRST.compare(id(), other.id()) < 0 && !succeeds(other.id());
	}

	boolean isVoter(int memberId) {
		return this.replicas.stream().limit(this.voters).anyMatch((it) -> it.memberId() == memberId);
	}

	boolean lists(int memberId) {
		return this.replicas.stream().anyMatch((it) -> it.memberId() == memberId);
	}

	/**
	 * Return whether a replica has been heard lately, and is not about to give up its
	 * address.
	 */
	boolean isConnectedTo(Member replica) {
		return !this.lifecycles.getOrDefault(replica.memberId(), Lifecycle.STOPPING).isStopping();
	}

	public boolean stopped() {
		return this.activity == Activity.STOPPED;
	}

	boolean resuming() {
		return this.activity == Activity.RESUMING;
	}

	/**
	 * Return whichever of two summaries of one group comes from the better informed
	 * replica.
	 */
	GroupSummary orBetter(GroupSummary other) {
		Comparator<GroupSummary> order = Comparator.comparing((GroupSummary it) -> !it.stopped())
			.thenComparing(GroupSummary::hasQuorum)
			.thenComparingLong(GroupSummary::epoch)
			.thenComparing(GroupSummary::checked)
			.thenComparing(GroupSummary::logPosition);
		return (order.compare(other, this) > 0) ? other : this;
	}

	public List<String> addresses() {
		return this.replicas.stream().map(Member::address).toList();
	}

	/** The rules that decide between two groups. */
	@FunctionalInterface
	interface Precedence {

		Condition.Yielded.@Nullable Reason whyYields(GroupSummary group, GroupSummary other);

	}

	/** What a replica does with its state. */
	public enum Activity {

		/** It has its directory, and probes the other instances before it runs. */
		RESUMING,

		RUNNING,

		/** It only keeps its state. */
		STOPPED

	}

}
