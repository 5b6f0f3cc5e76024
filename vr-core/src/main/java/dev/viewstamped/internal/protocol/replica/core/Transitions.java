package dev.viewstamped.internal.protocol.replica.core;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * Makes every change of a replica's status, view, epoch and incarnation, and notifies the
 * sub-protocols of it through a {@link Listener}. Only the sub-protocols that initiate a
 * transition receive this object. The one exception is {@link ReplicaState#stop}, because
 * any component must be able to stop the replica after a fault.
 *
 * <pre>
 * from                   to             method
 * RECOVERING             NORMAL         join, then becomeNormal (bootstrap or recovery)
 * RECOVERING             VIEW_CHANGE    resume (from disk), startAsStandby
 * NORMAL, VIEW_CHANGE    VIEW_CHANGE    enterView
 * VIEW_CHANGE            NORMAL         becomeNormal
 * any but RECOVERING     TRANSITIONING  leaveEpoch, enterEpoch
 * TRANSITIONING          NORMAL         becomeNormal
 * TRANSITIONING          RETIRED        retire
 * </pre>
 */
public final class Transitions {

	private final ReplicaState state;

	private final Listener listener;

	public Transitions(ReplicaState state, Listener listener) {
		this.state = state;
		this.listener = listener;
	}

	/**
	 * Adopt a group ID and an incarnation. The replica remains in status recovering.
	 */
	public void join(UUID group, long incarnation, CrashVector known) {
		this.state.check(this.state.status() == Status.RECOVERING, "only a recovering replica changes its identity");
		this.state.setIdentity(group, incarnation);
		this.state.setCrashVector(known.with(this.state.self(), incarnation));
	}

	/**
	 * Restore the persistent state that an earlier process of this incarnation wrote. The
	 * caller restores the log.
	 */
	public void resume(PersistentState stored) {
		if (stored.configuration().epoch() != this.state.epoch()) {
			this.state.setConfiguration(stored.configuration());
		}
		join(stored.groupId(), stored.incarnation(), stored.crashVector());
		this.state.setView(stored.view(), stored.lastNormalView());
		this.state.setStatus(Status.VIEW_CHANGE);
	}

	/**
	 * Start as a standby with an empty log. The standby learns from the members which
	 * view to enter.
	 */
	public void startAsStandby(UUID group, long incarnation, CrashVector known, long minView) {
		join(group, incarnation, known);
		this.state.setView(minView, 0);
		this.state.setStatus(Status.VIEW_CHANGE);
	}

	/**
	 * Start the change to a later view (§4.2). The log is still that of the last normal
	 * view.
	 */
	public void enterView(long newView) {
		this.state.check(this.state.status().hasLog(), "only an active replica takes part in a view change");
		this.state.check(newView > this.state.view(), "a view change leads to a later view");
		this.state.setView(newView, this.state.lastNormalView());
		this.state.setStatus(Status.VIEW_CHANGE);
		this.state.countViewChange();
		this.listener.onLeaveView();
	}

	/**
	 * Start normal operation in a view whose log this replica now has.
	 * @param persist writes the new view and its log to storage. It runs before the
	 * sub-protocols are notified, because they send messages that depend on those writes.
	 */
	public void becomeNormal(long newView, Runnable persist) {
		this.state.check(!this.state.isNormal() && this.state.status() != Status.RETIRED,
				"a normal or retired replica does not install the log of a view");
		this.state.check(newView >= this.state.view(), "a replica never returns to an earlier view");
		this.state.setView(newView, newView);
		this.state.setStatus(Status.NORMAL);
		persist.run();
		this.listener.onEnterNormal();
	}

	/**
	 * Start normal operation in a view of a later epoch, after fetching the log of that
	 * view.
	 */
	public void becomeNormal(Membership epoch, long newView, Runnable persist) {
		adopt(epoch);
		becomeNormal(newView, persist);
	}

	/**
	 * Stop taking part in the current epoch. The log and the views remain unchanged.
	 * @param next the later epoch whose log the replica is about to fetch, or
	 * {@code null} if the replica is not a member of the current epoch
	 */
	public void leaveEpoch(@Nullable Membership next) {
		this.state.check(this.state.status() != Status.RECOVERING, "a recovering replica has no epoch to leave");
		this.state.setStatus(Status.TRANSITIONING);
		this.state.knownMembership().moveTo(next);
		this.state.knownMembership().updatePeers();
		this.listener.onLeaveView();
	}

	/**
	 * Enter view 0 of a later epoch in status transitioning (§7.1.1). A replica that
	 * takes part in that epoch calls {@link #becomeNormal} next.
	 */
	public void enterEpoch(Membership epoch) {
		this.listener.onLeaveView();
		this.listener.onNewEpoch();
		adopt(epoch);
	}

	private void adopt(Membership epoch) {
		this.state.check(epoch.epoch() > this.state.epoch(), "a reconfiguration leads to a later epoch");
		this.state.knownMembership().moveTo(null);
		this.state.setConfiguration(epoch.configuration());
		this.state.knownMembership().epochStart(epoch);
		this.state.setView(0, 0);
		this.state.setStatus(Status.TRANSITIONING);
		this.state.setCrashVector(this.state.crashVector().merge(epoch.crashVector()));
	}

	/**
	 * Track the view of an epoch in which this replica takes no part, so that it can
	 * forward requests to the primary.
	 */
	public void followView(long newView) {
		if (this.state.isOutsideEpoch() && newView > this.state.view()) {
			this.state.setView(newView, this.state.lastNormalView());
		}
	}

	/**
	 * Retire a replaced replica once the new members have its state (§7.1.2).
	 */
	public void retire() {
		this.state.check(this.state.isOutsideEpoch() && !this.state.isMember(), "only a replaced replica retires");
		this.state.setStatus(Status.RETIRED);
	}

	/**
	 * Record the incarnation from the header of another replica's message.
	 */
	public void learnIncarnation(int memberId, long incarnation) {
		if (incarnation > this.state.crashVector().get(memberId)) {
			this.state.setCrashVector(this.state.crashVector().with(memberId, incarnation));
			this.listener.onNewIncarnation(memberId);
		}
	}

	/**
	 * Merge another replica's crash vector into this replica's.
	 * @return {@code false} if the vector has a later incarnation of this member, in
	 * which case the caller must drop the message
	 */
	public boolean learn(CrashVector known) {
		CrashVector before = this.state.crashVector();
		if (known.equals(before)) {
			return true;
		}
		if (known.get(this.state.self()) > this.state.incarnation()) {
			this.listener.onSuperseded(known);
			return false;
		}
		this.state.setCrashVector(before.merge(known));
		for (Member member : this.state.configuration().members()) {
			if (this.state.crashVector().get(member.memberId()) > before.get(member.memberId())) {
				this.listener.onNewIncarnation(member.memberId());
			}
		}
		return true;
	}

	/**
	 * Receives the transitions on behalf of the sub-protocols.
	 */
	public interface Listener {

		/**
		 * The replica left its view, for a later view or a later epoch.
		 */
		void onLeaveView();

		/**
		 * The replica is about to enter a later epoch directly, without a state transfer.
		 */
		void onNewEpoch();

		void onEnterNormal();

		/**
		 * Another replica restarted without its state.
		 */
		void onNewIncarnation(int memberId);

		/**
		 * A crash vector shows that a later incarnation of this member has superseded
		 * this replica.
		 */
		void onSuperseded(CrashVector known);

	}

}
