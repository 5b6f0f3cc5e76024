package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.CommandSequencer;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.read.Reads;
import dev.viewstamped.internal.protocol.replica.view.LeadershipTransfer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a reconfiguration at the primary (§7.1). Validates the members that an
 * operator requests, waits until the new ones have nearly caught up (§7.5), and then
 * appends the change as the last entry of the epoch. The change takes effect when it is
 * applied, never earlier. Each request is fenced by the epoch that it expects, so
 * repeating a request is idempotent.
 */
public final class Reconfiguration {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final LogApplier applier;

	private final NormalCase normalCase;

	private final CommandSequencer sequencer;

	private final Reads reads;

	private final LeadershipTransfer leadershipTransfer;

	private final OperatorReplies replies;

	private final List<OperatorReplies.PendingRequest> waiting = new ArrayList<>();

	private @Nullable WarmUp warmUp;

	/** The epoch in which the oldest request in {@link #waiting} arrived. */
	private long epoch;

	private long view;

	public Reconfiguration(ReplicaState state, FailureDetector failureDetector, LogApplier applier,
			NormalCase normalCase, CommandSequencer sequencer, Reads reads, LeadershipTransfer leadershipTransfer,
			OperatorReplies replies) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.applier = applier;
		this.normalCase = normalCase;
		this.sequencer = sequencer;
		this.reads = reads;
		this.leadershipTransfer = leadershipTransfer;
		this.replies = replies;
	}

	/**
	 * Return the phase in which the new members catch up before the change is appended.
	 * @return the warm-up, or {@code null} if none is in progress
	 */
	public @Nullable WarmUp warmUp() {
		return this.warmUp;
	}

	/**
	 * Return whether the process at an address is about to become a member.
	 */
	public boolean isAwaited(String address) {
		WarmUp current = this.warmUp;
		return current != null && current.group().isNamed(address);
	}

	void on(OperatorReplies.PendingRequest pending) {
		OperatorRequest request = pending.request();
		if (this.failureDetector.reachable() < this.state.quorums().replication()) {
			this.replies.send(pending, Outcome.NO_PRIMARY,
					"Member " + this.state.self() + " was the primary but has "
							+ "lost contact with a quorum. Another member may be the primary now. Retry the request.",
					0);
			return;
		}
		TargetMembers group = new TargetMembers(this.state, this.failureDetector, request);
		long current = this.state.epoch();
		if (request.expectedEpoch() != current) {
			replyToOtherEpoch(pending, group);
			return;
		}
		String conflict = describeConflict(group);
		if (conflict != null) {
			this.replies.send(pending, Outcome.CONFLICT, conflict, 0);
			return;
		}
		if (this.warmUp == null && !this.state.knownMembership().endsEpoch()) {
			if (this.leadershipTransfer.isInProgress()) {
				// Reply NO_PRIMARY, so that the client retries after the transfer
				this.replies.send(pending, Outcome.NO_PRIMARY,
						"Member " + this.state.self() + " is transferring the leadership. Retry the request.", 0);
				return;
			}
			String refusal = group.whyImpossible();
			refusal = (refusal != null) ? refusal : whyUnavailable(group);
			if (refusal != null) {
				this.replies.send(pending, Outcome.INVALID, refusal, 0);
				return;
			}
			this.warmUp = new WarmUp(this.state, this.failureDetector, this.normalCase, group);
		}
		addWaiting(pending);
		proceed();
	}

	private void replyToOtherEpoch(OperatorReplies.PendingRequest pending, TargetMembers group) {
		Membership membership = this.state.knownMembership().membership();
		long expected = pending.request().expectedEpoch();
		if (membership.epoch() == expected + 1 && membership.epoch() == this.state.epoch()
				&& group.matches(membership.configuration())) {
			this.replies.send(pending, Outcome.ACCEPTED, effect(membership.configuration()),
					membership.epochStart().opNumber());
			return;
		}
		this.replies.send(pending, Outcome.CONFLICT,
				"The group is in epoch " + this.state.epoch() + ", but the request expects epoch " + expected
						+ ". The current members are " + TargetMembers.describe(this.state.configuration())
						+ ". If you still want to change them, retry with the current epoch.",
				0);
	}

	/**
	 * Describe the conflicting change that is in progress, if any. A repeated request for
	 * the same change does not conflict, and waits for that change too.
	 */
	private @Nullable String describeConflict(TargetMembers group) {
		WarmUp current = this.warmUp;
		if (current != null) {
			return current.group().isSame(group) ? null : "A reconfiguration to the members "
					+ current.group().describe()
					+ " is in progress: the new members are fetching the state. Wait until it completes or fails.";
		}
		if (this.state.knownMembership().endsEpoch()) {
			Configuration next = this.applier.lastMembership().configuration();
			return group.matches(next) ? null : "A reconfiguration to the members " + TargetMembers.describe(next)
					+ " is in progress: it is in the log but not yet known to be committed. Wait until it completes.";
		}
		Membership membership = this.state.knownMembership().membership();
		long epochNumber = this.state.epoch();
		if (membership.epoch() != epochNumber || membership.checkedEpoch() < epochNumber) {
			return "The reconfiguration to epoch " + epochNumber + " is not complete: a quorum of "
					+ TargetMembers.list(this.state.configuration())
					+ " has not yet confirmed normal status. Wait until it completes.";
		}
		return null;
	}

	/**
	 * Return why too few of the requested members are reachable, or {@code null} if
	 * enough are. The check is put off (also {@code null}) while a standby to be promoted
	 * is out of contact, because the {@link WarmUp} waits for that standby.
	 */
	private @Nullable String whyUnavailable(TargetMembers group) {
		return group.newcomers().stream().allMatch((standby) -> this.failureDetector.isInContact(standby.memberId()))
				? group.whyUnavailable() : null;
	}

	private void addWaiting(OperatorReplies.PendingRequest pending) {
		if (this.waiting.isEmpty()) {
			this.epoch = this.state.epoch();
			this.view = this.state.view();
		}
		this.replies.add(this.waiting, pending);
	}

	void forget(long origin) {
		this.waiting.removeIf((pending) -> pending.origin() == origin);
	}

	/**
	 * Advance the change and reply to waiting requests. Must be called before committed
	 * entries are applied, because afterwards this replica is in another epoch and may no
	 * longer be a member.
	 */
	void proceed() {
		WarmUp current = this.warmUp;
		if ((current != null || !this.waiting.isEmpty()) && !isStillPrimary()) {
			this.warmUp = null;
			replyToWaiting(Outcome.NO_PRIMARY, "Member " + this.state.self() + " is no longer the primary. "
					+ "Retry the request. The new primary will resume the reconfiguration, or restart it if it is "
					+ "not in the log.", 0);
		}
		else if (current != null) {
			proceed(current);
		}
		if (this.state.knownMembership().endsEpoch() && this.state.commitNumber() == this.state.log().opNumber()) {
			replyToWaiting(Outcome.ACCEPTED, effect(this.applier.lastMembership().configuration()),
					this.state.log().opNumber());
		}
	}

	private boolean isStillPrimary() {
		return this.state.isPrimary() && this.state.epoch() == this.epoch && this.state.view() == this.view;
	}

	private void proceed(WarmUp current) {
		String refusal = current.abortReason();
		if (refusal == null && current.waitingFor() == null) {
			refusal = current.group().whyUnavailable();
			if (refusal == null && mayAppend()) {
				this.warmUp = null;
				append(current.group().change());
				return;
			}
		}
		if (refusal != null) {
			this.warmUp = null;
			replyToWaiting(Outcome.INVALID, refusal, 0);
		}
	}

	public void append(MembershipPayload.Change change) {
		this.normalCase.propose(Operation.RECONFIGURE,
				change.encode(this.state.knownMembership().membership().versions().protocol()));
		this.reads.leftView();
	}

	/**
	 * Return whether this primary can change the members or standbys now, because no
	 * other change is in progress.
	 */
	public boolean isIdle() {
		return this.warmUp == null && !this.state.knownMembership().endsEpoch()
				&& this.state.knownMembership().appliedMembership().checkedEpoch() == this.state.epoch() && mayAppend();
	}

	/**
	 * Return whether the reconfiguration can be appended now. It must wait while an
	 * unapplied log entry changes the standbys, because the request was validated against
	 * the applied ones. It also waits while commits stall, because reads would stop too.
	 */
	private boolean mayAppend() {
		return !this.normalCase.isSilent() && !this.leadershipTransfer.isInProgress() && !this.sequencer.isRunning()
				&& !this.sequencer.awaitsUpgrade() && this.normalCase.hasCapacity()
				&& this.normalCase.stalledNanos() <= this.state.timing().viewChangeTimeoutNanos()
				&& this.applier.lastMembership()
					.standbys()
					.equals(this.state.knownMembership().membership().standbys());
	}

	private void replyToWaiting(Outcome outcome, String message, long opNumber) {
		for (OperatorReplies.PendingRequest pending : this.waiting) {
			this.replies.send(pending, outcome, message, opNumber);
		}
		this.waiting.clear();
	}

	private static String effect(Configuration next) {
		return "The members of epoch " + next.epoch() + " are " + TargetMembers.describe(next) + ".";
	}

}
