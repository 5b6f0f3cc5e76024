package dev.viewstamped.internal.protocol.replica.successor;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.ProposeSuccessor;
import dev.viewstamped.internal.protocol.message.SuccessorVote;
import dev.viewstamped.internal.protocol.message.SuccessorVote.VoterState;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupAge;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.checkpoint.SurvivingState;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.epoch.Epochs;
import dev.viewstamped.internal.protocol.replica.epoch.Readmission;
import dev.viewstamped.internal.protocol.replica.port.ArbiterReport;
import dev.viewstamped.internal.protocol.replica.port.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;
import dev.viewstamped.internal.protocol.replica.port.RecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.port.RecoveryOutcome.Reason;
import dev.viewstamped.internal.protocol.replica.port.RecoveryOutcome.Recovered;
import dev.viewstamped.internal.protocol.replica.port.RecoveryOutcome.Refused;
import dev.viewstamped.internal.protocol.replica.port.RecoveryReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.port.Successor;
import dev.viewstamped.internal.protocol.replica.read.LeaseGrant;
import dev.viewstamped.internal.protocol.state.StateLayout;
import org.jspecify.annotations.Nullable;

/**
 * Continues a group that has lost its majority, from the state and the whole log of one
 * survivor. Not in the paper, whose recovery (§4.3) waits forever in that case.
 * <p>
 * The survivor first asks the other replicas what they have ({@link SuccessorElection}).
 * It then leaves its group, and builds a {@link Successor}: a group with a new ID, of
 * which it is the only member. The others return to that group by ordinary
 * reconfigurations ({@link Readmission}), so no decision has to be reached without a
 * quorum.
 * <p>
 * A replica that consents to another's proposal abandons its own. Two survivors that
 * reach each other therefore never both continue.
 * <p>
 * If there is an {@link InstanceInventory}, an automatic recovery takes one before the
 * election and one after it. They must be equal, or else the state could have moved to an
 * instance that was not asked.
 * <p>
 * A {@link Takeover} needs no election, and builds its successor in the same way.
 */
public final class ForcedRecovery {

	/** How many view-change timeouts the survivor waits for votes. */
	private static final int ELECTION_TIMEOUTS = 2;

	/**
	 * How many view-change timeouts without a quorum must pass before an automatic
	 * recovery starts. By then, every read lease of the old group has expired.
	 */
	private static final int AUTOMATIC_AFTER_TIMEOUTS = 3;

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final Checkpoints checkpoints;

	private final Epochs epochs;

	private final SuccessorVoter voter;

	private final StateLayout layout;

	private final BackgroundExecutor background;

	private final ContactWatch contact;

	private final LeaseGrant grant;

	private final @Nullable Takeover takeover;

	/** The IDs of the replicas that, according to discovery, no longer hold any state. */
	private Set<Integer> vanished = Set.of();

	private List<Member> ahead = List.of();

	/** The state of an earlier incarnation, if the new group is to be built from it. */
	private @Nullable RetainedState retained;

	private List<Member> voters = List.of();

	private @Nullable Attempt attempt;

	private long nextAutomaticNanos;

	private long nextTakeoverNanos;

	private @Nullable RecoveryOutcome latest;

	private @Nullable Successor successor;

	public ForcedRecovery(ReplicaState state, FailureDetector failureDetector, Checkpoints checkpoints, Epochs epochs,
			SuccessorVoter voter, LeaseGrant grant, BooleanSupplier lagging, StateLayout layout,
			BackgroundExecutor background) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.checkpoints = checkpoints;
		this.epochs = epochs;
		this.voter = voter;
		this.layout = layout;
		this.background = background;
		this.contact = new ContactWatch(state, failureDetector, lagging);
		this.grant = grant;
		this.nextTakeoverNanos = state.nowNanos();
		AutopilotOptions autopilot = state.options().autopilot();
		this.takeover = (autopilot == null || autopilot.arbiter() == null) ? null
				: new Takeover(state, failureDetector, epochs, this.contact,
						new Arbitration(state, failureDetector, autopilot.arbiter(), background.forArbiter()));
		postpone(AUTOMATIC_AFTER_TIMEOUTS);
	}

	/**
	 * Return the new group that this replica's next incarnation is to start, or
	 * {@code null} until its state has been built.
	 */
	public @Nullable Successor successor() {
		// After a takeover, the other voter may still read on a lease from this replica
		boolean waits = this.successor != null && this.successor.outcome().succession().takeover()
				&& this.grant.isBinding();
		return waits ? null : this.successor;
	}

	/**
	 * Decide whether this replica may help a member to recover. It must not once a forced
	 * recovery has begun its election, because that member may have voted that it has no
	 * state.
	 */
	public boolean allowsRecoveryOf(int memberId) {
		return (this.attempt == null || this.attempt.election == null)
				&& (this.takeover == null || this.takeover.allowsRecoveryOf(memberId));
	}

	/**
	 * Return whether this replica ignores its old group, because it is founding or
	 * joining the group that replaces it.
	 */
	public boolean hasLeftGroup() {
		return isFounding() || this.voter.isLeaving();
	}

	private boolean isFounding() {
		return this.attempt != null && this.attempt.founding;
	}

	private boolean hasEndedElection() {
		return this.attempt != null && this.attempt.electionEnded;
	}

	public RecoveryReport report() {
		// Omit the last refusal once the replica has stopped, as it no longer retries
		boolean obsolete = this.latest instanceof Refused && this.state.status() == Status.STOPPED;
		RecoveryOutcome outcome = obsolete ? null : this.latest;
		ArbiterReport arbiter = (this.takeover != null) ? this.takeover.arbitration().report() : null;
		if (arbiter != null && arbiter.lost() && outcome instanceof Refused it && it.reason() == Reason.SILENT) {
			outcome = new Refused(Reason.TAKEN_OVER, it.replicas());
		}
		return new RecoveryReport(this.state.participants().membership().ancestry(), outcome, arbiter);
	}

	/**
	 * Record that this incarnation has started the new group of a forced recovery.
	 */
	public void started(Successor started) {
		this.latest = started.outcome();
	}

	/**
	 * Handle an operator's request.
	 * @param gone the members that the operator has confirmed to be gone
	 * @param requester receives the outcome
	 */
	public void request(Set<Integer> gone, Consumer<RecoveryOutcome> requester) {
		if (isFounding() || (this.attempt != null && !this.attempt.automatic)) {
			requester.accept(new Refused(Reason.IN_PROGRESS));
		}
		else {
			start(new Attempt(false, gone, requester));
		}
	}

	/**
	 * Return the replicas that were asked to consent to this replica's automatic
	 * recovery, or an empty list if it is not attempting one.
	 */
	public List<Member> voters() {
		return triesAutomatically() ? this.voters : List.of();
	}

	/**
	 * Record what discovery has found.
	 * @param gone the replicas that are gone, whose consent an automatic recovery does
	 * not need
	 * @param unknown the replicas with a more recent log that this replica's log does not
	 * name
	 */
	public void onDiscovered(Set<Integer> gone, List<Member> unknown) {
		this.vanished = gone;
		this.ahead = unknown;
	}

	/**
	 * Capture the state of this incarnation, which is about to end.
	 * @return the state, or {@code null} if there is none
	 */
	public @Nullable RetainedState retain() {
		return (this.voter.hasState() && this.state.log().opNumber() > 0) ? new RetainedState(
				this.checkpoints.captureWithLog(), this.state.logPosition(), this.contact.caughtUpNanos()) : null;
	}

	/**
	 * Build a successor from the state of an earlier incarnation. No election is needed,
	 * because no replica is left that could vote.
	 */
	public void continueFrom(RetainedState copy, boolean automatic, Consumer<RecoveryOutcome> requester) {
		this.retained = copy;
		this.attempt = new Attempt(automatic, Set.of(), requester.andThen((outcome) -> this.latest = outcome));
		SurvivingState surviving = copy.state();
		Configuration last = surviving.lastMembership().configuration();
		found(this.attempt, surviving, successorId(surviving), last,
				last.members().stream().map(Member::memberId).toList(),
				new Succession(copy.position(), false, this.state.nowNanos() - copy.caughtUpNanos(), true, false));
	}

	/**
	 * Refuse the request in progress, because this replica has stopped.
	 */
	public void abort() {
		if (this.attempt != null && this.successor == null) {
			refuse(new Refused(Reason.NOT_RUNNING));
		}
	}

	public void tick() {
		this.contact.tick();
		if (this.takeover != null && !hasLeftGroup()) {
			tickTakeover(this.takeover);
		}
		Attempt current = this.attempt;
		if (current == null) {
			tickAutomatic();
		}
		else if (current.election != null && !current.electionEnded) {
			proceed(current, current.election);
		}
		else if (current.election != null && current.claiming && !awaitsClaim(current, current.election)) {
			current.claiming = false;
			confirm(current, current.election);
		}
	}

	private void tickTakeover(Takeover policy) {
		policy.tick();
		if (policy.isDue() && this.state.nowNanos() - this.nextTakeoverNanos >= 0
				&& (this.attempt == null || this.attempt.automatic)) {
			this.state.fallSilent();
			SurvivingState surviving = this.checkpoints.captureWithLog();
			this.attempt = new Attempt(true, Set.of(), (outcome) -> {
				this.latest = outcome;
				if (outcome instanceof Refused) {
					// The successor could not be built, so stay in the group and try
					// again
					this.state.endSilence();
					this.nextTakeoverNanos = this.nextAutomaticNanos;
				}
			});
			found(this.attempt, surviving, successorId(surviving), this.state.configuration(), List.of(policy.other()),
					new Succession(this.state.logPosition(), true, 0, false, true));
		}
	}

	private void tickAutomatic() {
		if (!this.state.options().policy().continues()) {
			return;
		}
		if (this.retained == null && !triesAutomatically()) {
			postpone(AUTOMATIC_AFTER_TIMEOUTS);
			this.latest = (this.latest instanceof Refused) ? null : this.latest;
		}
		else if (this.state.nowNanos() - this.nextAutomaticNanos >= 0) {
			Consumer<RecoveryOutcome> record = (outcome) -> this.latest = outcome;
			if (this.retained != null) {
				continueFrom(this.retained, true, record);
			}
			else {
				start(new Attempt(true, dispensable(), record));
			}
		}
	}

	/**
	 * Return the replicas whose consent an automatic recovery does not need: those that
	 * are gone, and unreachable standbys that have announced that they are leaving. A
	 * standby is still needed if this replica has consented to that standby's own forced
	 * recovery, because the standby may have started a new group.
	 */
	private Set<Integer> dispensable() {
		Set<Integer> replicas = new HashSet<>(this.vanished);
		this.state.participants()
			.membership()
			.standbys()
			.stream()
			.filter(Standby::leaving)
			.map(Standby::memberId)
			.filter((id) -> !this.failureDetector.isInContact(id) && !this.contact.supported().contains(id))
			.forEach(replicas::add);
		return replicas;
	}

	private void postpone(int timeouts) {
		this.nextAutomaticNanos = this.state.nowNanos() + timeouts * this.state.timing().viewChangeTimeoutNanos();
	}

	private void start(Attempt started) {
		this.attempt = started;
		if (!this.state.kind().keepsState()) {
			refuse(new Refused(Reason.LOG_ONLY));
		}
		else if (this.voter.hasState()) {
			takeInventory(started, (instances) -> {
				started.instances = instances;
				startElection(started, this.checkpoints.captureWithLog());
			});
		}
		else if (this.state.durability().whyStateLost() == null) {
			refuse(new Refused(Reason.NO_STATE));
		}
		else {
			inBackground(started, Reason.FAILED, this.voter::salvage, (found) -> {
				this.voter.salvaged(found);
				started.salvaged = found.orElse(null);
				found.ifPresentOrElse((salvaged) -> startElection(started, salvaged),
						() -> refuse(new Refused(Reason.NO_STATE)));
			});
		}
	}

	/**
	 * List the platform's instances in the background and pass them to {@code next}. Pass
	 * {@code null} immediately if the attempt uses no inventory.
	 */
	private void takeInventory(Attempt current, Consumer<@Nullable Set<InstanceInventory.Instance>> next) {
		AutopilotOptions autopilot = this.state.options().autopilot();
		InstanceInventory inventory = (current.automatic && autopilot != null) ? autopilot.inventory() : null;
		if (inventory != null) {
			inBackground(current, Reason.NO_PROOF, inventory::take, next);
		}
		else {
			next.accept(null);
		}
	}

	private void startElection(Attempt current, SurvivingState surviving) {
		if (!this.layout.isSelfContained(surviving.state())) {
			refuse(new Refused(Reason.SEVERAL_GROUPS));
			return;
		}
		SuccessorElection election = new SuccessorElection(this.voter.ownVote(successorId(surviving)),
				current.automatic, surviving.groupId(), configurations(current, surviving), surviving.lastMembership(),
				this.state.participants().promotableStandbys(), current.gone, current.instances);
		current.election = election;
		this.voters = List.copyOf(election.voters());
		current.deadlineNanos = this.state.nowNanos()
				+ ELECTION_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos();
		current.nextSendNanos = this.state.nowNanos();
		proceed(current, election);
	}

	private UUID successorId(SurvivingState surviving) {
		return this.state.newGroupId(GroupAge.formedMillis(surviving.groupId()),
				GroupAge.isProvisional(surviving.groupId()));
	}

	/**
	 * Return the configurations that the old group may currently have, oldest first: the
	 * survivor's own, the last one in its log, and a later one that it has heard of.
	 */
	private List<Configuration> configurations(Attempt current, SurvivingState surviving) {
		SortedMap<Long, Configuration> byEpoch = new TreeMap<>();
		Stream
			.of(surviving.lastMembership().configuration(), this.epochs.nextConfiguration(),
					(current.salvaged == null || this.state.epoch() > 0) ? this.state.configuration() : null)
			.filter(Objects::nonNull)
			.forEach((configuration) -> byEpoch.put(configuration.epoch(), configuration));
		return List.copyOf(byEpoch.values());
	}

	private void proceed(Attempt current, SuccessorElection election) {
		if (election.isComplete() || this.state.nowNanos() - current.deadlineNanos >= 0) {
			endElection(current, election);
		}
		else if (this.state.nowNanos() - current.nextSendNanos >= 0) {
			current.nextSendNanos = this.state.nowNanos() + this.state.timing().heartbeatIntervalNanos();
			election.voters()
				.stream()
				.filter((other) -> other.memberId() != this.state.self())
				.forEach((other) -> this.state.send(other.memberId(), election.proposal()));
		}
	}

	public void on(ProposeSuccessor proposal) {
		if (proposal.automatic() && !hasEndedElection() && takesPrecedenceOver(proposal)) {
			this.voter.putOff(proposal);
		}
		else if (this.voter.on(proposal, hasEndedElection())) {
			this.contact.onConsent(proposal.header().from());
			if (this.attempt != null) {
				refuse(new Refused(Reason.IN_PROGRESS, List.of(new Member(proposal.header().from(), ""))));
			}
		}
	}

	/**
	 * Return whether to reject another replica's automatic recovery in favor of this
	 * replica's own. This replica wins if an operator requested its recovery, so that
	 * automatic attempts cannot keep interrupting it. It also wins if both logs are equal
	 * and only this replica is eligible to be the primary.
	 */
	private boolean takesPrecedenceOver(ProposeSuccessor automatic) {
		if ((this.attempt != null && !this.attempt.automatic)
				|| (this.takeover != null && this.takeover.precedesRecoveryOf(automatic.header().from()))) {
			return true;
		}
		return triesAutomatically() && this.state.kind() == MemberKind.FULL
				&& this.failureDetector.isEligible(this.state.self())
				&& !this.failureDetector.isEligible(automatic.header().from())
				&& this.voter.ownVote(automatic.successor()).position().equals(automatic.position());
	}

	private boolean triesAutomatically() {
		// The group has stalled if discovery has found replicas to be gone, or if there
		// is no quorum. The latter can be checked only in normal or view-change status
		boolean stalled = !this.vanished.isEmpty()
				|| (this.state.status().hasLog() && !this.failureDetector.quorum().hasQuorum());
		return this.state.options().policy().continues() && stalled && this.voter.hasState() && !this.voter.isLeaving();
	}

	public void on(SuccessorVote vote) {
		SuccessorElection election = (this.attempt != null && !isFounding()) ? this.attempt.election : null;
		if (election != null && vote.successor().equals(election.proposal().successor())) {
			election.add(vote);
		}
		else {
			this.state.network().ignored(vote, "it responds to an earlier proposal");
		}
	}

	/**
	 * Count a join request from a restarted standby as that standby's vote that it has no
	 * state. The new process cannot vote itself, because it gets an ID only when a quorum
	 * admits it.
	 */
	public void on(Join join) {
		Standby standby = this.state.participants().membership().standbyAt(join.address());
		SuccessorElection election = (this.attempt != null) ? this.attempt.election : null;
		if (election != null && standby != null && standby.processId().equals(join.replaced())) {
			on(new SuccessorVote(new Header(Header.NO_GROUP, 0, 0, standby.memberId(), 0),
					election.proposal().successor(), VoterState.NO_STATE, Viewstamp.ZERO, 0));
		}
	}

	private void endElection(Attempt current, SuccessorElection election) {
		current.electionEnded = true;
		if (refuses(election)) {
			return;
		}
		Arbitration arbitration = arbitrationOf(election);
		if (arbitration == null) {
			confirm(current, election);
			return;
		}
		arbitration.claim(election.latestConfiguration().epoch());
		current.claiming = true;
		current.deadlineNanos = this.state.nowNanos()
				+ ELECTION_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * Return the arbitration if a voter of the old group may have taken over. That voter
	 * may since have restarted and consented, so only a claim shows that it has not.
	 */
	private @Nullable Arbitration arbitrationOf(SuccessorElection election) {
		return (this.takeover != null && this.takeover.mayHaveHappenedIn(election.latestConfiguration()))
				? this.takeover.arbitration() : null;
	}

	/**
	 * Return whether to keep waiting for the arbiter. An operator's recovery does not
	 * wait for long, and its log then counts as incomplete.
	 */
	private boolean awaitsClaim(Attempt current, SuccessorElection election) {
		Arbitration arbitration = arbitrationOf(election);
		long epoch = election.latestConfiguration().epoch();
		if (arbitration == null || this.state.epoch() > epoch) {
			return false;
		}
		arbitration.claim(epoch);
		return arbitration.verdict(epoch) == null
				&& (current.automatic ? triesAutomatically() : this.state.nowNanos() - current.deadlineNanos < 0);
	}

	/**
	 * Decide, unless the instances or the votes have changed since the election began.
	 */
	private void confirm(Attempt current, SuccessorElection election) {
		takeInventory(current, (instances) -> {
			if (!Objects.equals(instances, current.instances)) {
				refuse(new Refused(Reason.BUSY));
			}
			else if (!refuses(election)) {
				decide(current, election);
			}
		});
	}

	/**
	 * Update this replica's own vote, and refuse the recovery if the votes forbid it.
	 * Return whether it was refused.
	 */
	private boolean refuses(SuccessorElection election) {
		election.add(this.voter.ownVote(election.proposal().successor()));
		Refused refusal = election.refusal();
		if (refusal == null && election.proposal().automatic()) {
			refusal = unknownLogs();
		}
		if (refusal != null) {
			refuse(refusal);
		}
		return refusal != null;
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

	private void decide(Attempt current, SuccessorElection election) {
		SurvivingState surviving = this.voter.hasState() ? this.checkpoints.captureWithLog() : current.salvaged;
		if (surviving == null
				|| !election.covers(configurations(current, surviving), surviving.lastMembership().standbys())) {
			// The group has made progress during the election
			refuse(new Refused(Reason.BUSY));
		}
		else if (!this.state.options().upgrades().build().newest().cover(surviving.lastMembership().versions())) {
			refuse(new Refused(Reason.OUTDATED));
		}
		else {
			found(current, surviving, election.proposal().successor(), election.latestConfiguration(), election.lost(),
					succession(current, election, surviving));
		}
	}

	/**
	 * Determine whether the survivor's log may lack commands, and for how long the group
	 * may have run without the survivor. If that exceeds a view-change timeout, an
	 * automatic recovery ends all HTTP sessions, because a lost command may be a logout.
	 */
	private Succession succession(Attempt current, SuccessorElection election, SurvivingState surviving) {
		Arbitration arbitration = arbitrationOf(election);
		boolean mayHaveSuccessor = !election.haveLogs(this.contact.supported()) || (arbitration != null
				&& arbitration.verdict(election.latestConfiguration().epoch()) != Arbitration.Verdict.WON);
		Viewstamp position = this.voter.ownVote(election.proposal().successor()).position();
		if (election.isLogComplete() && !mayHaveSuccessor) {
			return new Succession(position, true, 0, false, false);
		}
		long nanos = this.contact.knowsAgeOfLog() ? this.contact.outOfContactNanos(mayHaveSuccessor)
				: Math.max(0, wallClockNanos() - surviving.timestampNanos());
		return new Succession(position, false, nanos,
				current.automatic && nanos > this.state.timing().viewChangeTimeoutNanos(), false);
	}

	private long wallClockNanos() {
		return Math.max(this.state.time().wallClockNanos(), this.state.clocks().followedNanos());
	}

	/**
	 * Leave the old group, and build the state of the group that replaces it.
	 * @param latest the latest configuration in which the old group may be
	 * @param lost its members whose logs were not available
	 */
	private void found(Attempt current, SurvivingState surviving, UUID groupId, Configuration latest,
			List<Integer> lost, Succession succession) {
		current.electionEnded = true;
		current.founding = true;
		long nowNanos = wallClockNanos();
		long opNumber = surviving.foundingOpNumber(nowNanos);
		Membership founders = founders(groupId, latest, surviving, opNumber, succession);
		inBackground(current, Reason.FAILED,
				() -> Optional.of(surviving.applyLog())
					.filter(this.layout::isSelfContained)
					.map((maps) -> surviving.checkpoint(maps, founders, succession, this.layout)),
				(built) -> built.ifPresentOrElse((checkpoint) -> {
					long aheadNanos = succession.complete() ? 0
							: this.layout.countersAheadNanos(checkpoint.snapshot(), nowNanos);
					Recovered outcome = new Recovered(surviving.groupId(), groupId, surviving.last().opNumber(),
							surviving.timestampNanos(), surviving.last().opNumber() - surviving.commitNumber(),
							opNumber, lost, succession, aheadNanos, current.automatic);
					this.successor = new Successor(new GroupLocation(groupId, founders, 0), checkpoint, outcome,
							this.state.clocks().followedNanos());
					current.requester.accept(outcome);
				}, () -> refuse(new Refused(Reason.SEVERAL_GROUPS))));
	}

	/**
	 * Return the membership of the new group, in which this replica is the only member.
	 * Its epoch follows the old group's instead of restarting at 0, so that it overrides
	 * the member list that the other replicas are configured with.
	 */
	private Membership founders(UUID groupId, Configuration latest, SurvivingState surviving, long opNumber,
			Succession succession) {
		Membership last = surviving.lastMembership();

		SortedMap<Integer, Member> absent = new TreeMap<>();
		Stream.concat(last.ancestry().absent().stream(), latest.members().stream())
			.forEach((member) -> absent.put(member.memberId(), member));
		absent.remove(this.state.self());
		if (this.state.options().autopilot() != null) {
			// With discovery, do not expect the old members to rejoin. New instances have
			// new addresses and join as standbys, which are then promoted
			absent.clear();
		}
		Configuration alone = new Configuration(latest.epoch() + 1,
				List.of(new Member(this.state.self(), ownAddress())));
		return new Membership(alone, List.of(0L), null, new Viewstamp(latest.epoch(), 0, opNumber), List.of(),
				Math.max(last.nextMemberId(), Math.max(latest.maxMemberId(), this.state.self()) + 1), latest.epoch(),
				last.versions(),
				last.ancestry().succeededBy(groupId, surviving.groupId(), List.copyOf(absent.values()), succession));
	}

	private String ownAddress() {
		ReplicaOptions options = this.state.options();
		Member member = (this.state.isMember() ? this.state.configuration() : options.start().configuration())
			.member(this.state.self());
		return (member != null) ? member.address()
				: Objects
					.requireNonNull(
							Objects.requireNonNull(options.start().located()).membership().standby(this.state.self()))
					.address();
	}

	private <T> void inBackground(Attempt current, Reason ifFailed, Supplier<T> work, Consumer<T> done) {
		this.background.run(work, (result) -> ifCurrent(current, () -> done.accept(result)),
				(failure) -> ifCurrent(current, () -> refuse(new Refused(ifFailed, List.of(), failure.toString()))));
	}

	private void ifCurrent(Attempt current, Runnable action) {
		if (this.attempt == current && this.state.status() != Status.STOPPED) {
			this.state.readClock();
			action.run();
		}
	}

	private void refuse(Refused refusal) {
		Attempt refused = Objects.requireNonNull(this.attempt);
		this.attempt = null;
		this.nextAutomaticNanos = this.state.nowNanos()
				+ this.state.withJitter(this.state.timing().viewChangeTimeoutNanos());
		refused.requester.accept(refusal);
	}

	private static final class Attempt {

		private final boolean automatic;

		private final Set<Integer> gone;

		private final Consumer<RecoveryOutcome> requester;

		/** The state salvaged from a damaged disk, if the replica has no other. */
		private @Nullable SurvivingState salvaged;

		private @Nullable SuccessorElection election;

		private long deadlineNanos;

		private long nextSendNanos;

		private @Nullable Set<InstanceInventory.Instance> instances;

		/**
		 * Whether voting has ended. This replica then consents to no other recovery.
		 */
		private boolean electionEnded;

		/** Whether the arbiter's verdict is awaited. */
		private boolean claiming;

		/** Whether the election has succeeded. */
		private boolean founding;

		Attempt(boolean automatic, Set<Integer> gone, Consumer<RecoveryOutcome> requester) {
			this.automatic = automatic;
			this.gone = gone;
			this.requester = requester;
		}

	}

}
