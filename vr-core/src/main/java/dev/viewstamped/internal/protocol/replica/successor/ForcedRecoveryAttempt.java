package dev.viewstamped.internal.protocol.replica.successor;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.checkpoint.SurvivingState;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Reason;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Refused;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.Successor;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecoveryPhase.Building;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecoveryPhase.Built;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecoveryPhase.Confirming;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecoveryPhase.Ended;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecoveryPhase.Preparing;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecoveryPhase.Voting;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a forced recovery, which passes through the {@link ForcedRecoveryPhase
 * phases} and ends with one outcome.
 * <p>
 * If there is an {@link InstanceInventory}, an automatic attempt takes one before the
 * election and one after it. They must be equal, or else the state could have moved to an
 * instance that was not asked.
 */
final class ForcedRecoveryAttempt {

	private final Cause cause;

	private final Consumer<ForcedRecoveryOutcome> requester;

	private final ReplicaState state;

	private final Survivor survivor;

	private final SuccessorVoter voter;

	private final SuccessorBuilder builder;

	private final BackgroundExecutor background;

	private ForcedRecoveryPhase phase = new Preparing();

	/** The state salvaged from a damaged disk, if the replica has no other. */
	private @Nullable SurvivingState salvaged;

	ForcedRecoveryAttempt(Cause cause, Consumer<ForcedRecoveryOutcome> requester, ReplicaState state, Survivor survivor,
			SuccessorVoter voter, SuccessorBuilder builder, BackgroundExecutor background) {
		this.cause = cause;
		this.requester = requester;
		this.state = state;
		this.survivor = survivor;
		this.voter = voter;
		this.builder = builder;
		this.background = background;
	}

	ForcedRecoveryPhase phase() {
		return this.phase;
	}

	boolean isAutomatic() {
		return this.cause != Cause.OPERATOR;
	}

	/**
	 * Ask the other replicas, and build the successor if their votes allow it.
	 */
	void elect(Map<Integer, VoteExemption> gone) {
		if (!this.state.kind().keepsState()) {
			refuse(new Refused(Reason.LOG_ONLY));
		}
		else if (this.voter.hasState()) {
			takeInventory((instances) -> startVoting(this.survivor.capture(), gone, instances));
		}
		else if (this.state.durability().whyStateLost() == null) {
			refuse(new Refused(Reason.NO_STATE));
		}
		else {
			inBackground(Reason.FAILED, this.voter::salvage, (found) -> {
				this.voter.salvaged(found);
				this.salvaged = found.orElse(null);
				found.ifPresentOrElse((it) -> startVoting(it, gone, null), () -> refuse(new Refused(Reason.NO_STATE)));
			});
		}
	}

	private void startVoting(SurvivingState surviving, Map<Integer, VoteExemption> gone,
			@Nullable Set<InstanceInventory.Instance> instances) {
		if (!this.builder.layout().isSelfContained(surviving.state())) {
			refuse(new Refused(Reason.SEVERAL_GROUPS));
			return;
		}
		SuccessorElection election = this.survivor.startElection(this.builder.successorId(surviving), isAutomatic(),
				surviving, this.salvaged != null, gone, instances);
		this.phase = new Voting(election, deadlineNanos(), this.state.nowNanos());
		tick();
	}

	void tick() {
		if (this.phase instanceof Voting it) {
			tickVoting(it);
		}
	}

	private void tickVoting(Voting voting) {
		SuccessorElection election = voting.election();
		long nowNanos = this.state.nowNanos();
		if (election.isComplete() || nowNanos - voting.deadlineNanos() >= 0) {
			ifVotesAllow(election, this::confirm);
		}
		else if (nowNanos - voting.nextSendNanos() >= 0) {
			this.phase = new Voting(election, voting.deadlineNanos(),
					nowNanos + this.state.timing().heartbeatIntervalNanos());
			election.voters()
				.stream()
				.filter((other) -> other.memberId() != this.state.self())
				.forEach((other) -> ask(other, election));
		}
	}

	private void ask(Member other, SuccessorElection election) {
		if (!this.state.knownMembership().isKnown(other.memberId())) {
			// A voter that lacks a quorum connects back, and then receives the proposal
			this.state.network().listenTo(other);
		}
		this.state.send(other.memberId(), election.proposal());
	}

	private void confirm(SuccessorElection election) {
		this.phase = new Confirming(election);
		takeInventory((instances) -> {
			if (election.hasSameInventory(instances)) {
				ifVotesAllow(election, this::decide);
			}
			else {
				refuse(new Refused(Reason.BUSY));
			}
		});
	}

	private void decide(SuccessorElection election) {
		SurvivingState surviving = this.voter.hasState() ? this.survivor.capture() : this.salvaged;
		if (surviving == null || !election.covers(this.survivor.configurations(surviving, this.salvaged != null),
				surviving.lastMembership().standbys())) {
			// The group has made progress during the election
			refuse(new Refused(Reason.BUSY));
		}
		else if (!this.state.options().upgrades().build().newest().cover(surviving.lastMembership().versions())) {
			refuse(new Refused(Reason.OUTDATED));
		}
		else {
			build(this.builder.plan(surviving, election.proposal().successor(), election.latestConfiguration(),
					election.lost(), this.survivor.succession(election, surviving, this.builder.wallClockNanos())));
		}
	}

	/**
	 * Leave the old group, and build the state of the group that replaces it.
	 */
	void build(SuccessorBuilder.Plan plan) {
		this.phase = new Building();
		inBackground(Reason.FAILED, () -> this.builder.build(plan), (built) -> built.ifPresentOrElse((checkpoint) -> {
			Successor successor = this.builder.finish(plan, checkpoint, isAutomatic());
			this.phase = new Built(successor);
			this.requester.accept(successor.outcome());
		}, () -> refuse(new Refused(Reason.SEVERAL_GROUPS))));
	}

	void refuse(Refused refusal) {
		end();
		this.requester.accept(refusal);
	}

	/**
	 * Ignore the results of all background work from now on.
	 */
	void end() {
		this.phase = new Ended();
	}

	private void ifVotesAllow(SuccessorElection election, Consumer<SuccessorElection> next) {
		Refused refusal = this.survivor.count(election);
		if (refusal != null) {
			refuse(refusal);
		}
		else {
			next.accept(election);
		}
	}

	private long deadlineNanos() {
		return this.state.nowNanos() + PolicyTiming.ELECTION_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * List the platform's instances in the background and pass them to {@code next}. Pass
	 * {@code null} immediately if the attempt uses no inventory.
	 */
	private void takeInventory(Consumer<@Nullable Set<InstanceInventory.Instance>> next) {
		AutopilotOptions autopilot = this.state.options().autopilot();
		InstanceInventory inventory = (isAutomatic() && autopilot != null) ? autopilot.inventory() : null;
		if (inventory != null) {
			inBackground(Reason.NO_PROOF, inventory::take, next);
		}
		else {
			next.accept(null);
		}
	}

	private <T> void inBackground(Reason ifFailed, Supplier<T> work, Consumer<T> done) {
		this.background.run(work, (result) -> ifCurrent(() -> done.accept(result)),
				(failure) -> ifCurrent(() -> refuse(new Refused(ifFailed, List.of(), failure.toString()))));
	}

	private void ifCurrent(Runnable action) {
		if (!(this.phase instanceof Ended) && this.state.status() != Status.STOPPED) {
			this.state.readClock();
			action.run();
		}
	}

	/** What entitles a survivor to continue. */
	enum Cause {

		/** An operator's request, which names the replicas that are gone. */
		OPERATOR,

		/** The consent of every replica that has no {@link VoteExemption}. */
		CONSENT,

		/** The process has kept the most recent state, and no replica is left to vote. */
		RETAINED_COPY

	}

}
