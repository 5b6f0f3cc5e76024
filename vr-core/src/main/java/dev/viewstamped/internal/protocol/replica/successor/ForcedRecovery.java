package dev.viewstamped.internal.protocol.replica.successor;

import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.ProposeSuccessor;
import dev.viewstamped.internal.protocol.message.SuccessorVote;
import dev.viewstamped.internal.protocol.message.SuccessorVote.VoterState;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.checkpoint.SurvivingState;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.epoch.Epochs;
import dev.viewstamped.internal.protocol.replica.epoch.Readmission;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Reason;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Refused;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.Successor;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecoveryAttempt.Cause;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecoveryPhase.Built;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecoveryPhase.Electing;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecoveryPhase.Preparing;
import dev.viewstamped.internal.protocol.state.StateMachine;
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
 * This class decides when a {@link ForcedRecoveryAttempt} starts, and which of two
 * prevails.
 */
public final class ForcedRecovery {

	private final ReplicaState state;

	private final SuccessorVoter voter;

	private final Survivor survivor;

	private final SuccessorBuilder builder;

	private final BackgroundExecutor background;

	private final ContactWatch contact;

	/** The state of an earlier incarnation, if the new group is to be built from it. */
	private @Nullable RetainedState retained;

	private @Nullable ForcedRecoveryAttempt attempt;

	private long nextAutomaticNanos;

	private @Nullable ForcedRecoveryOutcome latest;

	public ForcedRecovery(ReplicaState state, FailureDetector failureDetector, Checkpoints checkpoints, Epochs epochs,
			SuccessorVoter voter, BooleanSupplier lagging, StateMachine service, BackgroundExecutor background) {
		this.state = state;
		this.voter = voter;
		this.builder = new SuccessorBuilder(state, service.layout());
		this.background = background;
		this.contact = new ContactWatch(state, failureDetector, lagging);
		this.survivor = new Survivor(state, failureDetector, checkpoints, epochs, voter, this.contact,
				service::isExpendable);
		postponeAutomatic();
	}

	/**
	 * Return the new group that this replica's next incarnation is to start, or
	 * {@code null} until its state has been built.
	 */
	public @Nullable Successor successor() {
		return (phase() instanceof Built it) ? it.successor() : null;
	}

	/**
	 * Return whether this replica may help a member to recover. It must not once a forced
	 * recovery has begun its election, because that member may have voted that it has no
	 * state.
	 */
	public boolean allowsMemberRecovery() {
		return this.attempt == null || phase() instanceof Preparing;
	}

	/**
	 * Return whether this replica ignores its old group, because it is founding or
	 * joining the group that replaces it.
	 */
	public boolean hasLeftGroup() {
		return isFounding() || this.voter.isLeaving();
	}

	private boolean isFounding() {
		return this.attempt != null && this.attempt.phase().hasLeftGroup();
	}

	private boolean servesOperator() {
		return this.attempt != null && !this.attempt.isAutomatic();
	}

	/**
	 * Return the phase of the attempt in progress, if there is one.
	 */
	public @Nullable ForcedRecoveryPhase phase() {
		return (this.attempt != null) ? this.attempt.phase() : null;
	}

	public ForcedRecoveryReport report() {
		// Omit the last refusal once the replica has stopped, as it no longer retries
		boolean obsolete = this.latest instanceof Refused && this.state.status() == Status.STOPPED;
		return new ForcedRecoveryReport(this.state.knownMembership().membership().ancestry(),
				obsolete ? null : this.latest);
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
	public void request(Set<Integer> gone, Consumer<ForcedRecoveryOutcome> requester) {
		if (isFounding() || servesOperator()) {
			requester.accept(new Refused(Reason.IN_PROGRESS));
		}
		else {
			start(Cause.OPERATOR,
					(outcome) -> requester.accept((outcome instanceof Refused it)
							? new Refused(it.reason(), it.replicas(), it.detail(), gone) : outcome))
				.elect(gone.stream().collect(Collectors.toMap((id) -> id, (_) -> VoteExemption.CONFIRMED_BY_OPERATOR)));
		}
	}

	/**
	 * Return the replicas that were asked to consent to this replica's automatic
	 * recovery. The list is empty if it is not attempting one, except that a replica
	 * between two epochs keeps it from one attempt to the next.
	 */
	public List<Member> voters() {
		return this.survivor.voters();
	}

	/**
	 * Return whether this replica continues by itself even if its log may be incomplete.
	 */
	public boolean mayLoseCommands() {
		return this.survivor.mayLoseCommands();
	}

	/**
	 * Record what discovery has found.
	 * @param vanished the replicas that are gone, whose consent an automatic recovery
	 * does not need
	 * @param ahead the replicas with a more recent log that this replica's log does not
	 * name
	 */
	public void onDiscovered(Set<Integer> vanished, List<Member> ahead) {
		this.survivor.onDiscovered(vanished, ahead);
	}

	/**
	 * Capture the state of this incarnation, which is about to end.
	 * @return the state, or {@code null} if there is none
	 */
	public @Nullable RetainedState retain() {
		return (this.voter.hasState() && this.state.log().opNumber() > 0) ? new RetainedState(this.survivor.capture(),
				this.state.logPosition(), this.contact.caughtUpNanos(), mayLoseCommands()) : null;
	}

	/**
	 * Build a successor from the state of an earlier incarnation. No election is needed,
	 * because no replica is left that could vote.
	 */
	public void continueFrom(RetainedState copy, boolean automatic, Consumer<ForcedRecoveryOutcome> requester) {
		this.retained = copy;
		SurvivingState surviving = copy.state();
		Configuration last = surviving.lastMembership().configuration();
		start(automatic ? Cause.RETAINED_COPY : Cause.OPERATOR, requester.andThen(this::record))
			.build(this.builder.plan(surviving, this.builder.successorId(surviving), last,
					last.members().stream().map(Member::memberId).toList(),
					new Succession(copy.position(), false, this.state.nowNanos() - copy.caughtUpNanos(), true)));
	}

	/**
	 * Refuse the request in progress, because this replica has stopped.
	 */
	public void abort() {
		if (this.attempt != null && !(phase() instanceof Built)) {
			this.attempt.refuse(new Refused(Reason.NOT_RUNNING));
		}
	}

	public void tick() {
		this.contact.tick();
		if (this.attempt != null) {
			this.attempt.tick();
		}
		else if (this.state.options().policy().continues()) {
			tickAutomatic();
		}
	}

	private void tickAutomatic() {
		if (this.retained == null && !this.survivor.triesAutomatically()) {
			postponeAutomatic();
			this.latest = (this.latest instanceof Refused) ? null : this.latest;
		}
		else if (this.state.nowNanos() - this.nextAutomaticNanos >= 0) {
			if (this.retained != null) {
				continueFrom(this.retained, true, this::record);
			}
			else {
				start(Cause.CONSENT, this::record).elect(this.survivor.exemptions());
			}
		}
	}

	private void postponeAutomatic() {
		this.nextAutomaticNanos = this.state.nowNanos()
				+ PolicyTiming.AUTOMATIC_AFTER_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * Start an attempt, in place of any automatic one that is in progress.
	 */
	private ForcedRecoveryAttempt start(Cause cause, Consumer<ForcedRecoveryOutcome> requester) {
		if (this.attempt != null) {
			this.attempt.end();
		}
		this.attempt = new ForcedRecoveryAttempt(cause, (outcome) -> {
			if (outcome instanceof Refused) {
				retryLater();
			}
			requester.accept(outcome);
		}, this.state, this.survivor, this.voter, this.builder, this.background);
		return this.attempt;
	}

	private void retryLater() {
		this.attempt = null;
		this.nextAutomaticNanos = this.state.nowNanos()
				+ this.state.withJitter(this.state.timing().viewChangeTimeoutNanos());
	}

	private void record(ForcedRecoveryOutcome outcome) {
		this.latest = outcome;
	}

	/**
	 * Vote on another replica's proposal. An automatic one is put off while an operator's
	 * request is in progress here, so that it cannot keep interrupting that request.
	 */
	public void on(ProposeSuccessor proposal) {
		boolean mayConsent = this.attempt == null || this.attempt.phase().mayConsent();
		if (proposal.automatic() && mayConsent && (servesOperator() || this.survivor.takesPrecedenceOver(proposal))) {
			this.voter.putOff(proposal);
		}
		else if (this.voter.on(proposal, !mayConsent)) {
			this.contact.onConsent(proposal.header().from());
			if (this.attempt != null) {
				this.attempt.refuse(new Refused(Reason.IN_PROGRESS, List.of(new Member(proposal.header().from(), ""))));
			}
		}
	}

	public void on(SuccessorVote vote) {
		if (phase() instanceof Electing it && vote.successor().equals(it.election().proposal().successor())) {
			it.election().add(vote);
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
		Standby standby = this.state.knownMembership().membership().standbyAt(join.address());
		if (phase() instanceof Electing it && !join.newId() && standby != null
				&& standby.processId().equals(join.replaced())) {
			on(new SuccessorVote(new Header(Header.NO_GROUP, 0, 0, standby.memberId(), 0),
					it.election().proposal().successor(), VoterState.NO_STATE, Viewstamp.ZERO, 0));
		}
	}

}
