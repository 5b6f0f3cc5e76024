package dev.viewstamped.internal.protocol.replica.successor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ProposeSuccessor;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.checkpoint.SurvivingState;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.epoch.Epochs;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Reason;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Refused;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * Judges what this replica knows about its group for a forced recovery: whether the group
 * has stalled, who has to vote, and what the votes allow.
 */
final class Survivor {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final Checkpoints checkpoints;

	private final Epochs epochs;

	private final SuccessorVoter voter;

	private final ContactWatch contact;

	private final BooleanSupplier expendable;

	/** The IDs of the replicas that, according to discovery, no longer hold any state. */
	private Set<Integer> vanished = Set.of();

	private List<Member> ahead = List.of();

	/** The voters of the latest election. */
	private List<Member> voters = List.of();

	Survivor(ReplicaState state, FailureDetector failureDetector, Checkpoints checkpoints, Epochs epochs,
			SuccessorVoter voter, ContactWatch contact, BooleanSupplier expendable) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.checkpoints = checkpoints;
		this.epochs = epochs;
		this.voter = voter;
		this.contact = contact;
		this.expendable = expendable;
	}

	void onDiscovered(Set<Integer> vanished, List<Member> ahead) {
		this.vanished = vanished;
		this.ahead = ahead;
	}

	SurvivingState capture() {
		return this.checkpoints.captureWithLog();
	}

	/**
	 * Return the voters that discovery must watch. Between two epochs, only discovery can
	 * tell that the group has stalled, and it withdraws that finding for a while whenever
	 * these voters change. They must therefore outlast the finding.
	 */
	List<Member> voters() {
		boolean dependsOnDiscovery = this.state.status() == Status.TRANSITIONING
				&& this.state.options().policy().continues();
		return (triesAutomatically() || dependsOnDiscovery) ? this.voters : List.of();
	}

	boolean triesAutomatically() {
		// The group has stalled if discovery has found replicas to be gone, or if there
		// is no quorum. The latter can be checked only in normal or view-change status
		boolean stalled = !this.vanished.isEmpty()
				|| (this.state.status().hasLog() && !this.failureDetector.quorum().hasQuorum());
		return this.state.options().policy().continues() && stalled && this.voter.hasState() && !this.voter.isLeaving();
	}

	/**
	 * Return whether this replica should continue instead of the sender of a proposal:
	 * both logs are equal, and only this replica is eligible to be the primary.
	 */
	boolean takesPrecedenceOver(ProposeSuccessor automatic) {
		return triesAutomatically() && this.state.kind() == MemberKind.FULL
				&& this.failureDetector.isEligible(this.state.self())
				&& !this.failureDetector.isEligible(automatic.header().from())
				&& this.voter.ownVote(automatic.successor()).position().equals(automatic.position());
	}

	/**
	 * Return the replicas whose consent an automatic recovery does not need: those that
	 * are gone, and unreachable standbys that have announced that they are leaving. A
	 * standby is still needed if this replica has consented to that standby's own forced
	 * recovery, because the standby may have started a new group.
	 */
	Map<Integer, VoteExemption> exemptions() {
		Map<Integer, VoteExemption> replicas = new HashMap<>();
		this.vanished.forEach((id) -> replicas.put(id, VoteExemption.VANISHED));
		this.state.knownMembership()
			.membership()
			.standbys()
			.stream()
			.filter(Standby::leaving)
			.map(Standby::memberId)
			.filter((id) -> !this.failureDetector.isInContact(id) && !this.contact.supported().contains(id))
			.forEach((id) -> replicas.put(id, VoteExemption.LEAVING));
		return replicas;
	}

	SuccessorElection startElection(UUID successorId, boolean automatic, SurvivingState surviving, boolean salvaged,
			Map<Integer, VoteExemption> gone, @Nullable Set<InstanceInventory.Instance> instances) {
		SuccessorElection election = new SuccessorElection(this.voter.ownVote(successorId), automatic,
				surviving.groupId(), configurations(surviving, salvaged), surviving.lastMembership(),
				automatic ? Set.of() : surviving.promotableStandbys(), gone, instances);
		this.voters = List.copyOf(election.voters());
		return election;
	}

	/**
	 * Return the configurations that the old group may currently have, oldest first: the
	 * survivor's own, the last one in its log, and a later one that it has heard of.
	 */
	List<Configuration> configurations(SurvivingState surviving, boolean salvaged) {
		SortedMap<Long, Configuration> byEpoch = new TreeMap<>();
		Stream
			.of(surviving.lastMembership().configuration(), this.epochs.nextConfiguration(),
					(!salvaged || this.state.epoch() > 0) ? this.state.configuration() : null)
			.filter(Objects::nonNull)
			.forEach((configuration) -> byEpoch.put(configuration.epoch(), configuration));
		return List.copyOf(byEpoch.values());
	}

	/**
	 * Update this replica's own vote, and return why the votes forbid the recovery, if
	 * they do.
	 */
	@Nullable Refused count(SuccessorElection election) {
		election.add(this.voter.ownVote(election.proposal().successor()));
		Refused refusal = election.refusal();
		if (refusal == null && election.proposal().automatic()) {
			refusal = unknownLogs();
			if (refusal == null && !hasCompleteLog(election) && !mayLoseCommands()) {
				return new Refused(Reason.INCOMPLETE_LOG);
			}
		}
		return refusal;
	}

	boolean mayLoseCommands() {
		PolicySettings policy = this.state.options().policy();
		return policy.acceptsLoss() || (policy.continues() && this.expendable.getAsBoolean());
	}

	private boolean hasCompleteLog(SuccessorElection election) {
		return election.isLogComplete() && election.haveLogs(this.contact.supported());
	}

	/**
	 * Return a refusal if a standby is running whose admission this replica has missed.
	 * It has no part in the election, but its log is more recent, so it is the one to
	 * continue.
	 */
	private @Nullable Refused unknownLogs() {
		List<Member> replicas = this.ahead.isEmpty()
				? this.failureDetector.admittedLater().stream().map((id) -> new Member(id, "")).toList() : this.ahead;
		return replicas.isEmpty() ? null : new Refused(Reason.MORE_RECENT_LOG, replicas);
	}

	/**
	 * Determine whether the survivor's log may lack commands, and for how long the group
	 * may have run without the survivor. Unless the log is complete, the recovery ends
	 * all HTTP sessions, because a lost command may be a logout.
	 */
	Succession succession(SuccessorElection election, SurvivingState surviving, long wallClockNanos) {
		boolean mayHaveSuccessor = !election.haveLogs(this.contact.supported());
		Viewstamp position = this.voter.ownVote(election.proposal().successor()).position();
		if (hasCompleteLog(election)) {
			return new Succession(position, true, 0, false);
		}
		long nanos = this.contact.knowsAgeOfLog() ? this.contact.outOfContactNanos(mayHaveSuccessor)
				: Math.max(0, wallClockNanos - surviving.timestampNanos());
		return new Succession(position, false, nanos, true);
	}

}
