package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.ClientRequests;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport.Reason;
import dev.viewstamped.internal.protocol.replica.view.LeadershipTransfer;

/**
 * Handles administrative requests (reconfiguration, leadership transfer, upgrade). A
 * backup forwards them to the primary, which carries them out.
 */
public final class OperatorRequests {

	private final ReplicaState state;

	private final ClientRequests requests;

	private final NormalCase normalCase;

	private final Reconfiguration reconfiguration;

	private final Readmission readmission;

	/** Lets a group that manages its own members make its next change. */
	private final Runnable autopilot;

	private final Upgrade upgrade;

	private final LeadershipTransfer leadershipTransfer;

	private final OperatorReplies replies;

	/** Requests that are waiting for the leadership transfer in progress. */
	private final List<OperatorReplies.PendingRequest> waiting = new ArrayList<>();

	public OperatorRequests(ReplicaState state, ClientRequests requests, NormalCase normalCase,
			Reconfiguration reconfiguration, Readmission readmission, Runnable autopilot, Upgrade upgrade,
			LeadershipTransfer leadershipTransfer, OperatorReplies replies) {
		this.state = state;
		this.requests = requests;
		this.normalCase = normalCase;
		this.reconfiguration = reconfiguration;
		this.readmission = readmission;
		this.autopilot = autopilot;
		this.upgrade = upgrade;
		this.leadershipTransfer = leadershipTransfer;
		this.replies = replies;
	}

	public void on(long origin, OperatorRequest request) {
		OperatorReplies.PendingRequest pending = new OperatorReplies.PendingRequest(origin, request);
		if (this.requests.canForward(origin)) {
			this.requests.forward(origin, request);
		}
		else if (!this.state.isPrimary() || this.normalCase.isSilent()) {
			this.replies.send(pending, Outcome.NO_PRIMARY, "Member " + this.state.self()
					+ " is not the primary and does not know the current primary. Retry the request.", 0);
		}
		else {
			switch (request.command()) {
				case REPORT -> this.replies.send(pending, Outcome.ACCEPTED, "Nothing was changed.", 0);
				case RECONFIGURE -> this.reconfiguration.on(pending);
				case TRANSFER_LEADERSHIP -> transferLeadership(pending);
				case UPGRADE -> this.upgrade.on(pending);
			}
		}
	}

	/**
	 * Transfer leadership if this replica is the primary and another member can take
	 * over.
	 */
	public void transferLeadership() {
		this.leadershipTransfer.start(Reason.PRIMARY_STOPPING);
		proceed();
	}

	private void transferLeadership(OperatorReplies.PendingRequest pending) {
		String refusal = this.leadershipTransfer.startForOperator(pending.request().members());
		if (refusal != null) {
			this.replies.send(pending, this.state.knownMembership().endsEpoch() ? Outcome.CONFLICT : Outcome.INVALID,
					refusal, 0);
			return;
		}
		this.replies.add(this.waiting, pending);
		proceed();
	}

	/**
	 * Drop the waiting requests that came over a closed connection. The requested
	 * operations continue.
	 */
	public void forget(long origin) {
		this.reconfiguration.forget(origin);
		this.upgrade.forget(origin);
		this.waiting.removeIf((pending) -> pending.origin() == origin);
	}

	/**
	 * Advance any leadership transfer, reconfiguration or upgrade. Call this before
	 * committed entries are applied, so that a reconfiguration is answered while this
	 * replica is still the primary.
	 */
	public void proceed() {
		this.leadershipTransfer.proceed();
		if (!this.waiting.isEmpty() && !this.leadershipTransfer.isInProgress()) {
			int target = this.leadershipTransfer.target();
			for (OperatorReplies.PendingRequest pending : this.waiting) {
				if (target >= 0) {
					this.replies.send(pending, Outcome.ACCEPTED, "Member " + target + " is taking over as the primary.",
							0);
				}
				else {
					this.replies.send(pending, Outcome.CONFLICT,
							"No backup caught up with member " + this.state.self()
									+ " within the view-change timeout, or that member is no longer the primary. "
									+ "Retry the request if you still want to transfer the leadership.",
							0);
				}
			}
			this.waiting.clear();
		}
		this.reconfiguration.proceed();
		this.readmission.proceed();
		this.autopilot.run();
		this.upgrade.proceed();
	}

}
