package dev.viewstamped.internal.protocol.replica.view;

import java.util.List;

import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.GetView;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.read.LeaseGrant;
import dev.viewstamped.internal.protocol.replica.read.Reads;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport.Reason;
import dev.viewstamped.internal.protocol.replica.transfer.LogTarget;
import dev.viewstamped.internal.protocol.replica.transfer.StateTransfer;

/**
 * The view change protocol (§4.2), by which replicas replace a failed primary. A member
 * that suspects the primary votes to leave the view, but changes no state. A member
 * enters the next view once a quorum has voted, or once it sees that another member has
 * entered that view. A single member that misses messages therefore cannot disrupt the
 * others. Messages carry only a summary of the log's viewstamps, and replicas fetch the
 * entries that they lack (§5.3). A standby (§7.5) has no vote and takes no part in view
 * changes. It requests the log of the view in which the members are normal.
 */
public final class ViewChange {

	private static final int MAX_DOUBLINGS = 4;

	private static final long NEVER = Long.MIN_VALUE;

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final StepDown stepDown;

	private final NormalCase normalCase;

	private final StateTransfer stateTransfer;

	private final Transitions transitions;

	private final LeaseGrant grant;

	private final Votes votes;

	private final DoViewChanges doViewChanges;

	private final ViewChangeRecorder recorder;

	private long viewChangeDeadlineNanos;

	private long lastSentNanos;

	private int failedViews;

	private boolean suspectsPrimary;

	/**
	 * A view that this replica could not start as its primary, or -1 if there is none.
	 */
	private long abandonedView = -1;

	/**
	 * Whether this replica is holding back its DoViewChange message until the read lease
	 * that it granted to the previous primary has expired.
	 */
	private boolean doViewChangeDeferred;

	/** When the primary's process was found to be down. */
	private long primaryDownNanos = NEVER;

	public ViewChange(ReplicaState state, Transitions transitions, FailureDetector failureDetector,
			NormalCase normalCase, StateTransfer stateTransfer, Reads reads, LeaseGrant grant) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.normalCase = normalCase;
		this.stateTransfer = stateTransfer;
		this.transitions = transitions;
		this.grant = grant;
		this.votes = new Votes(state);
		this.stepDown = new StepDown(state, failureDetector, normalCase, reads, this.votes);
		this.doViewChanges = new DoViewChanges(state);
		this.recorder = new ViewChangeRecorder(state, failureDetector);
	}

	/**
	 * Reset the view change state when this replica enters normal status. If it is the
	 * new primary, also send StartView to the others.
	 */
	public void becameNormal() {
		this.recorder.becameNormal();
		this.grant.becameNormal();
		this.votes.clear();
		this.failedViews = 0;
		this.abandonedView = -1;
		this.suspectsPrimary = false;
		this.primaryDownNanos = NEVER;
		this.doViewChanges.clear();
		this.stepDown.restart();
		if (this.state.isPrimary()) {
			this.state.knownMembership().broadcastToFollowers(startView());
		}
	}

	/**
	 * Resume the view change after a restart in a view whose log this replica does not
	 * have.
	 */
	public void resume() {
		startWaiting();
		participate();
	}

	/**
	 * Leave the view in which this replica was primary before it restarted. It may have
	 * sent entries that are not on its disk, and must not reassign their viewstamps, so
	 * it never serves that view again. No other replica can serve the view either, so no
	 * vote is needed to end it.
	 */
	public void leaveOwnView() {
		enterView(this.state.view() + 1);
	}

	/**
	 * Enter the next view if this replica is a witness and the primary of its view
	 * (§6.1). No other replica can serve that view, so no vote is needed to end it.
	 * @return whether the replica has left the view
	 */
	public boolean passOwnView() {
		boolean passes = !this.state.mayBePrimary() && this.state.status().hasLog()
				&& this.state.primary() == this.state.self();
		if (passes) {
			leaveOwnView();
		}
		return passes;
	}

	/**
	 * Handle the discovery of a later incarnation of a member.
	 */
	public void onNewIncarnation(int memberId) {
		if (this.state.isStandby()) {
			return;
		}
		if (this.state.isBackup() && memberId == this.state.primary()) {
			this.suspectsPrimary = true;
		}
		else if (this.state.status() == Status.VIEW_CHANGE) {
			considerDoViewChanges();
		}
	}

	/**
	 * Handle a report from a member's host that the member's process is down.
	 */
	public void onGone(int memberId) {
		if (this.state.isBackup() && memberId == this.state.primary()) {
			this.primaryDownNanos = this.state.nowNanos();
		}
	}

	/**
	 * Discard any suspicion that arose only because this replica was paused.
	 */
	public void resetTimeouts() {
		this.votes.clear();
		this.normalCase.resetTimeouts();
		this.stepDown.restart();
		extendDeadline();
	}

	public void on(StartViewChange message) {
		long view = message.header().view();
		int from = message.header().from();
		// Follow the sender to a later view, which needs no further vote
		if (view > this.state.view()) {
			enterView(view);
		}
		if (message.entered() && view == this.state.view()) {
			this.recorder.announcedBy(from);
		}
		if (message.entered() && view == this.state.view() && this.state.isPrimary()) {
			this.state.send(from, startView());
		}
		else if (!message.entered() && view == this.state.view()) {
			this.votes.add(from);
			// The new primary has voted against its own view, so do not wait for a
			// timeout
			if (from == this.state.primary() && this.state.status() == Status.VIEW_CHANGE
					&& !this.stateTransfer.isActive()) {
				voteToLeave();
			}
			considerVotes();
		}
		else if (view < this.state.view() && this.state.status() == Status.VIEW_CHANGE) {
			this.state.send(from, new StartViewChange(this.state.header(), true));
		}
		else if (view < this.state.view()) {
			this.state.network().ignored(message, "this replica is already in normal status in a later view");
		}
	}

	public void on(DoViewChange message) {
		long view = message.header().view();
		if (view > this.state.view()) {
			enterView(view);
		}
		if (view != this.state.view() || this.state.primary() != this.state.self()) {
			this.state.network()
				.ignored(message, "this replica is in a later view, or is not the primary of that view");
			return;
		}
		if (this.state.isPrimary()) {
			this.state.send(message.header().from(), startView());
		}
		else {
			this.recorder.announcedBy(message.header().from());
			if (this.doViewChanges.put(message.header().from(), message) == null) {
				extendDeadline();
			}
			considerDoViewChanges();
		}
	}

	public void on(StartView message) {
		long view = message.header().view();

		if (view == this.state.view() && this.state.isBackup()) {
			if (message.history().opNumber() > this.state.log().opNumber()) {
				this.stateTransfer.fillGap();
			}
			return;
		}
		if (view > this.state.view()) {
			leaveFor(view);
		}
		if (view == this.state.view() && this.state.status() == Status.VIEW_CHANGE) {
			extendDeadline();
			// Fetch the log as of this StartView. Later entries are fetched in normal
			// status
			if (!this.stateTransfer.isActive()) {
				this.stateTransfer.startFetch(new LogTarget(view, message.history(), message.commitNumber(),
						message.header().from(), () -> this.state.view() == view, null));
			}
		}
	}

	public void on(GetView message) {
		if (this.state.isPrimary() && message.wantedView() <= this.state.view()) {
			this.state.send(message.header().from(), startView());
		}
		else {
			this.state.network().ignored(message, "this replica is not the primary of that view or a later one");
		}
	}

	/**
	 * Leave this primary's view for the next one in which the given backup is primary,
	 * and move all members to that view.
	 * @param sinceNanos when this primary stopped accepting requests
	 */
	void transferLeadershipTo(int backup, Reason reason, long sinceNanos) {
		long next = this.state.view() + 1;
		while (this.state.configuration().primary(next) != backup) {
			next++;
		}
		this.recorder.leavingNormalView(reason, sinceNanos, false);
		this.transitions.enterView(next);
		startWaiting();
		participate();
	}

	/**
	 * Return the latest view changes that this replica has completed, oldest first.
	 */
	public List<ViewChangeReport> completed() {
		return this.recorder.completed();
	}

	public void tick() {
		if (this.state.isStandby()) {
			tickStandby();
		}
		else if (this.state.isBackup()) {
			if (isPrimaryDown() || this.suspectsPrimary || this.normalCase.isPrimarySilent()
					|| hasAbsentFirstPrimary()) {
				voteToLeave();
			}
		}
		else if (this.state.isPrimary() && this.stepDown.isDue()) {
			voteToLeave();
		}
		else if (this.state.status() == Status.VIEW_CHANGE) {
			tickViewChange();
		}
	}

	/**
	 * Return whether the epoch has begun with a primary that was already gone, so that
	 * there is no need to wait for it. In a durable group, a member that has stopped
	 * keeps its vote.
	 */
	private boolean hasAbsentFirstPrimary() {
		if (this.state.view() > 0 || this.state.epoch() == 0 || !this.state.identifiesByDirectory()) {
			return false;
		}
		int primary = this.state.primary();
		long timeoutNanos = this.state.timing().viewChangeTimeoutNanos();
		return this.failureDetector
			.silentNanos(primary) > (this.failureDetector.isStopping(primary) ? timeoutNanos / 4 : timeoutNanos);
	}

	private boolean isPrimaryDown() {
		return this.primaryDownNanos != NEVER && this.primaryDownNanos >= this.normalCase.lastPrimaryContactNanos();
	}

	/**
	 * Request the view's log if it is missing. A standby learns of later views from the
	 * members' pings.
	 */
	private void tickStandby() {
		if (this.state.status() == Status.VIEW_CHANGE && !this.stateTransfer.isActive()
				&& this.state.nowNanos() - this.lastSentNanos >= this.state.timing().heartbeatIntervalNanos()) {
			this.lastSentNanos = this.state.nowNanos();
			this.state.send(this.state.primary(), new GetView(this.state.header(), this.state.view()));
		}
	}

	private void tickViewChange() {
		if (this.doViewChangeDeferred && !this.grant.isBinding()) {
			participate();
		}
		if (this.stateTransfer.isActive() && (this.state.primary() == this.state.self()
				|| this.failureDetector.isInContact(this.state.primary()))) {
			this.viewChangeDeadlineNanos = Math.max(this.viewChangeDeadlineNanos,
					this.stateTransfer.lastProgressNanos() + this.state.timing().viewChangeTimeoutNanos());
		}
		if (this.state.nowNanos() - this.lastSentNanos >= this.state.timing().heartbeatIntervalNanos()) {
			announce();
		}
		if (this.state.nowNanos() > this.viewChangeDeadlineNanos) {
			voteToLeave();
		}
	}

	/**
	 * Give up becoming the primary of this view, because this replica lags so far that it
	 * would have to fetch a checkpoint. Moving on to the next view is likely to be
	 * faster, because that view's primary may already have the state.
	 */
	private void abandonView() {
		this.abandonedView = this.state.view();
		this.viewChangeDeadlineNanos = this.state.nowNanos();
		voteToLeave();
	}

	private void voteToLeave() {
		if (this.votes.isOwnDue()) {
			this.votes.add(this.state.self());
			this.state.knownMembership().broadcast(new StartViewChange(this.state.header(), false));
			considerVotes();
		}
	}

	private void considerVotes() {
		if (this.votes.hasQuorum()) {
			enterView(this.state.view() + 1);
		}
	}

	private void enterView(long view) {
		leaveFor(view);
		participate();
	}

	private void participate() {
		this.state.check(this.state.status() == Status.VIEW_CHANGE, "DOVIEWCHANGE is sent only during a view change");
		if (this.state.isStandby() || passOwnView()) {
			return;
		}
		this.doViewChangeDeferred = this.grant.isBinding();
		announce();
		if (this.state.primary() == this.state.self() && !this.doViewChangeDeferred) {
			this.doViewChanges.put(this.state.self(), this.doViewChanges.own());
			considerDoViewChanges();
		}
	}

	private void leaveFor(long view) {
		if (!this.state.isNormal() && this.state.witnesses().kindOf(this.state.primary()).isWitness()) {
			// A witness always passes on its turn as primary, which must not lengthen the
			// view change timeout as a failed view does
			this.failedViews = Math.max(0, this.failedViews - 1);
		}
		recordDeparture();
		this.transitions.enterView(view);
		startWaiting();
	}

	private void recordDeparture() {
		if (!this.state.isNormal()) {
			this.recorder.leavingFailedView();
		}
		else if (this.state.isPrimary() && this.normalCase.isSilent()) {
			this.recorder.leavingNormalView(this.stepDown.reason(), this.stepDown.lastProgressNanos(), true);
		}
		else {
			Reason reason = this.state.isPrimary() ? Reason.FOLLOWED : suspicion();
			this.recorder.leavingNormalView(reason, (reason != Reason.FOLLOWED)
					? this.normalCase.lastPrimaryContactNanos() : ViewChangeRecorder.UNKNOWN, this.votes.isAnyRecent());
		}
	}

	/**
	 * Return why this backup suspects its primary, preferring the most specific evidence.
	 */
	private Reason suspicion() {
		if (isPrimaryDown()) {
			return Reason.PRIMARY_GONE;
		}
		if (this.suspectsPrimary) {
			return Reason.PRIMARY_RESTARTED;
		}
		if (this.votes.isRecent(this.state.primary())) {
			return Reason.STEP_DOWN;
		}
		return this.normalCase.isPrimarySilent() ? Reason.PRIMARY_SILENT : Reason.FOLLOWED;
	}

	private void startWaiting() {
		this.doViewChangeDeferred = false;
		this.votes.clear();
		this.suspectsPrimary = false;
		this.primaryDownNanos = NEVER;
		this.doViewChanges.clear();
		long timeoutNanos = this.state.timing().viewChangeTimeoutNanos() << Math.min(this.failedViews, MAX_DOUBLINGS);
		this.viewChangeDeadlineNanos = this.state.nowNanos() + this.state.withJitter(timeoutNanos);
		this.failedViews++;
	}

	private void announce() {
		this.lastSentNanos = this.state.nowNanos();
		this.state.knownMembership().broadcast(new StartViewChange(this.state.header(), true));
		if (this.state.primary() != this.state.self() && !this.grant.isBinding()) {
			this.state.send(this.state.primary(), this.doViewChanges.own());
		}
	}

	/**
	 * Install the log of the new view once a quorum has sent its DoViewChange messages.
	 */
	private void considerDoViewChanges() {
		if (this.state.status() != Status.VIEW_CHANGE || this.state.primary() != this.state.self()
				|| this.abandonedView == this.state.view()) {
			return;
		}
		if (!this.doViewChanges.hasLiveQuorum()) {
			this.stateTransfer.cancel();
			return;
		}
		if (this.stateTransfer.isActive()) {
			return;
		}
		DoViewChange best = this.doViewChanges.best();
		if (best != null) {
			// If this replica turns out to need a checkpoint, let another member become
			// the primary instead, provided that a full member has the chosen log
			Runnable onFarBehind = this.doViewChanges.hasFullMemberWith(best) ? this::abandonView : null;
			this.stateTransfer
				.startFetch(new LogTarget(this.state.view(), best.history(), this.doViewChanges.commitNumber(),
						best.header().from(), this.doViewChanges::hasLiveQuorum, onFarBehind));
		}
	}

	private StartView startView() {
		this.state.check(this.state.isPrimary(), "only the primary sends STARTVIEW");
		return new StartView(this.state.header(), this.state.crashVector(), this.state.log().history(),
				this.state.commitNumber());
	}

	private void extendDeadline() {
		this.viewChangeDeadlineNanos = Math.max(this.viewChangeDeadlineNanos,
				this.state.nowNanos() + this.state.timing().viewChangeTimeoutNanos());
	}

}
