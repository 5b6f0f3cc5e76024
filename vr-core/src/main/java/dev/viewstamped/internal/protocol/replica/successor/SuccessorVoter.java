package dev.viewstamped.internal.protocol.replica.successor;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.ProposeSuccessor;
import dev.viewstamped.internal.protocol.message.Rejoin;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.message.SuccessorVote;
import dev.viewstamped.internal.protocol.message.SuccessorVote.VoterState;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.checkpoint.SurvivingState;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.epoch.Epochs;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.startup.Bootstrap;
import dev.viewstamped.internal.protocol.replica.startup.CrashRecovery;
import dev.viewstamped.internal.protocol.replica.transfer.StateTransfer;
import org.jspecify.annotations.Nullable;

/**
 * The part of a forced recovery that runs at the replicas other than the survivor. It
 * votes on the survivor's proposal, and handles the StartEpoch message with which the new
 * group (the successor) announces itself.
 * <p>
 * A replica of the old group stops on that message, even if it has a quorum, and keeps
 * its state for the operator. It joins the new group instead only if it has nothing to
 * lose: it has no state, or it has consented and its log has not grown since.
 */
public final class SuccessorVoter {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final StateTransfer stateTransfer;

	private final Epochs epochs;

	private final Bootstrap bootstrap;

	private final CrashRecovery recovery;

	private final BackgroundExecutor background;

	private final long startedNanos;

	/** The latest proposal of each survivor to which this replica has consented. */
	private final Map<Integer, ProposeSuccessor> consented = new TreeMap<>();

	/** The end of the readable log on a damaged disk, once it has been read. */
	private @Nullable Viewstamp salvageable;

	private boolean readingDisk;

	private boolean leaving;

	private @Nullable GroupLocation relocation;

	private @Nullable GroupLocation readmission;

	public SuccessorVoter(ReplicaState state, FailureDetector failureDetector, StateTransfer stateTransfer,
			Epochs epochs, Bootstrap bootstrap, CrashRecovery recovery, BackgroundExecutor background) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.stateTransfer = stateTransfer;
		this.epochs = epochs;
		this.bootstrap = bootstrap;
		this.recovery = recovery;
		this.background = background;
		this.startedNanos = state.nowNanos();
	}

	/**
	 * Return whether this replica has a log. A standby has none until it has fetched one.
	 */
	boolean hasState() {
		return this.state.status() != Status.RECOVERING && (this.state.isMember() || this.state.log().opNumber() > 0);
	}

	/**
	 * Return whether this replica has left its group for the one that replaces it.
	 */
	public boolean isLeaving() {
		return this.leaving;
	}

	/**
	 * Return the location of the group that has replaced this replica's, if that group
	 * does not expect this replica to rejoin under its old ID.
	 */
	public @Nullable GroupLocation relocation() {
		return this.relocation;
	}

	/**
	 * Return the location of the group that has replaced this replica's, once it has
	 * admitted this process as a standby.
	 */
	public @Nullable GroupLocation readmission() {
		return this.readmission;
	}

	/**
	 * Vote on a proposal.
	 * @param founding whether this replica is already forming a successor of its own
	 * @return whether this replica has consented
	 */
	boolean on(ProposeSuccessor proposal, boolean founding) {
		VoterState voterState = founding ? VoterState.SERVING : voterState(proposal.automatic());
		SuccessorVote vote = vote(proposal.successor(), voterState);
		boolean consents = voterState != VoterState.SERVING && voterState != VoterState.BUSY
				&& vote.position().compareTo(proposal.position()) <= 0;
		if (consents && !this.consented.containsValue(proposal)) {
			this.consented.keySet().removeIf((survivor) -> !this.state.knownMembership().isKnown(survivor));
			this.consented.put(proposal.header().from(), proposal);
			if (this.state.status() == Status.RECOVERING) {
				this.recovery.startAttempt();
			}
		}
		this.state.send(proposal.header().from(), vote);
		return consents;
	}

	/**
	 * Answer a proposal without consenting to it.
	 */
	void putOff(ProposeSuccessor proposal) {
		this.state.send(proposal.header().from(), vote(proposal.successor(), VoterState.BUSY));
	}

	/**
	 * Return this replica's vote on its own proposal.
	 */
	SuccessorVote ownVote(UUID successor) {
		return vote(successor, voterState(false));
	}

	private SuccessorVote vote(UUID successor, VoterState voterState) {
		GroupLocation moved = this.epochs.relocation();
		long knownEpoch = Math.max(Math.max(this.state.epoch(), this.epochs.nextEpoch()),
				(moved != null) ? moved.membership().epoch() : 0);
		return new SuccessorVote(this.state.header(), successor, voterState, position(), knownEpoch);
	}

	private Viewstamp position() {
		return hasState() ? this.state.logPosition() : Objects.requireNonNullElse(this.salvageable, Viewstamp.ZERO);
	}

	private VoterState voterState(boolean automatic) {
		long timeoutNanos = this.state.timing().viewChangeTimeoutNanos();
		if (this.state.status().hasLog() && hasState()) {
			return (this.failureDetector.quorum().hasQuorum() && !this.leaving) ? VoterState.SERVING
					: VoterState.ACTIVE;
		}
		if (this.stateTransfer.isActive()
				&& this.state.nowNanos() - this.stateTransfer.lastProgressNanos() < timeoutNanos) {
			return VoterState.BUSY;
		}
		if (hasState()) {
			return VoterState.INACTIVE;
		}
		boolean hasListened = this.state.nowNanos() - this.startedNanos >= PolicyTiming.CONSENT_AFTER_TIMEOUTS
				* timeoutNanos
				&& (this.state.options().start().located() != null || this.state.bootstrapConsent().hasListened());
		if (this.bootstrap.isBound() || (automatic && !hasListened) || !hasReadDisk()) {
			return VoterState.BUSY;
		}
		return position().equals(Viewstamp.ZERO) ? VoterState.NO_STATE : VoterState.DAMAGED;
	}

	/**
	 * Return whether the disk is intact or has been salvaged. Otherwise, start salvaging
	 * it in the background. If that fails, it is retried at the next proposal.
	 */
	private boolean hasReadDisk() {
		if (this.state.durability().whyStateLost() == null || this.salvageable != null) {
			return true;
		}
		if (!this.readingDisk) {
			this.readingDisk = true;
			this.background.run(this::salvage, this::salvaged, (_) -> this.readingDisk = false);
		}
		return false;
	}

	/**
	 * Read the state that is still readable on a damaged disk. This method blocks.
	 */
	Optional<SurvivingState> salvage() {
		return Optional.ofNullable(this.state.durability().salvage()).map(SurvivingState::of);
	}

	void salvaged(Optional<SurvivingState> found) {
		this.salvageable = found.map(SurvivingState::last).orElse(Viewstamp.ZERO);
	}

	/**
	 * Return whether the message comes from a group that has replaced this replica's. A
	 * replica without state may not know its group ID, so it also checks whether the
	 * sender's group lists it as an old member that has yet to rejoin.
	 */
	public boolean isFromSuccessor(StartEpoch message) {
		GroupAncestry ancestry = message.membership().ancestry();
		GroupLocation located = this.state.options().start().located();
		UUID own = (this.state.hasGroup() || located == null) ? this.state.groupId() : located.groupId();
		return ancestry.predecessors().contains(own)
				|| (this.state.status() == Status.RECOVERING && ancestry.isAbsent(this.state.self()));
	}

	public void on(StartEpoch message) {
		GroupAncestry ancestry = message.membership().ancestry();
		GroupLocation location = new GroupLocation(ancestry.groupIds().getFirst(), message.membership(),
				message.header().view());
		if (hasState() && !hasConsentedTo(location.groupId())) {
			// Before stopping, pass the news of the new group on to the old group's other
			// replicas, which the new group may be unable to reach
			this.state.knownMembership()
				.broadcastToFollowers(new StartEpoch(this.state.header(), message.membership(), message.history()));
			this.state.network().flush();
			this.state.stop(new Condition.Succeeded(this.state.groupId(), location.groupId()));
			return;
		}
		// Prevent a bootstrap while this replica waits for the new group to admit it
		this.state.bootstrapConsent().groupFound();
		this.leaving = hasState();
		Standby listed = message.membership().standby(this.state.self());
		UUID processId = this.state.options().start().processId();
		if (!ancestry.isAbsent(this.state.self())) {
			this.relocation = location;
		}
		else if (listed != null && listed.processId().equals(processId)) {
			this.readmission = location;
		}
		else {
			this.state.send(message.header().from(), new Rejoin(this.state.header(), processId,
					(listed != null) ? listed.processId() : Join.NO_PROCESS));
		}
	}

	private boolean hasConsentedTo(UUID successor) {
		return this.leaving || this.consented.values()
			.stream()
			.anyMatch((proposal) -> proposal.successor().equals(successor)
					&& position().compareTo(proposal.position()) <= 0);
	}

}
