package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.ClientRequests;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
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

	private final Upgrade upgrade;

	private final LeadershipTransfer handOver;

	private final OperatorReplies replies;

	/** Requests that are waiting for the leadership transfer in progress. */
	private final List<OperatorReplies.Asked> waiting = new ArrayList<>();

	public OperatorRequests(ReplicaState state, ClientRequests requests, NormalCase normalCase,
			Reconfiguration reconfiguration, Upgrade upgrade, LeadershipTransfer handOver, OperatorReplies replies) {
		this.state = state;
		this.requests = requests;
		this.normalCase = normalCase;
		this.reconfiguration = reconfiguration;
		this.upgrade = upgrade;
		this.handOver = handOver;
		this.replies = replies;
	}

	public void on(long origin, OperatorRequest request) {
		OperatorReplies.Asked asked = new OperatorReplies.Asked(origin, request);
		if (this.requests.canForward(origin)) {
			String refusal = (request.command() == OperatorCommand.UPGRADE) ? this.upgrade.whyPrimaryCannot() : null;
			if (refusal != null) {
				this.replies.send(asked, Outcome.INVALID, refusal, 0);
			}
			else {
				this.requests.forward(origin, request);
			}
		}
		else if (!this.state.isPrimary() || this.normalCase.isSilent()) {
			this.replies.send(asked, Outcome.NO_PRIMARY, "Member " + this.state.self()
					+ " is not the primary and does not know the current primary. Retry the request.", 0);
		}
		else {
			switch (request.command()) {
				case REPORT -> this.replies.send(asked, Outcome.ACCEPTED, "Nothing was changed.", 0);
				case RECONFIGURE -> this.reconfiguration.on(asked);
				case HAND_OVER -> handOver(asked);
				case UPGRADE -> this.upgrade.on(asked);
			}
		}
	}

	/**
	 * Transfer leadership if this replica is the primary and another member can take
	 * over.
	 */
	public void handOver() {
		this.handOver.begin();
		proceed();
	}

	private void handOver(OperatorReplies.Asked asked) {
		String refusal = this.handOver.beginForOperator();
		if (refusal != null) {
			this.replies.send(asked, this.state.participants().endsEpoch() ? Outcome.CONFLICT : Outcome.INVALID,
					refusal, 0);
			return;
		}
		this.replies.add(this.waiting, asked);
		proceed();
	}

	/**
	 * Drop the waiting requests of an origin that is no longer reachable. The requested
	 * operations continue.
	 */
	public void forget(long origin) {
		this.reconfiguration.forget(origin);
		this.upgrade.forget(origin);
		this.waiting.removeIf((asked) -> asked.origin() == origin);
	}

	/**
	 * Advance the long-running operations. Must be called before committed entries are
	 * applied.
	 */
	public void proceed() {
		this.handOver.proceed();
		if (!this.waiting.isEmpty() && !this.handOver.isUnderWay()) {
			int successor = this.handOver.successor();
			for (OperatorReplies.Asked asked : this.waiting) {
				if (successor >= 0) {
					this.replies.send(asked, Outcome.ACCEPTED,
							"Member " + successor + " is taking over as the primary.", 0);
				}
				else {
					this.replies.send(asked, Outcome.CONFLICT,
							"No backup caught up with member " + this.state.self()
									+ " within the view-change timeout, or that member is no longer the primary. "
									+ "Retry the request if you still want to transfer the leadership.",
							0);
				}
			}
			this.waiting.clear();
		}
		this.reconfiguration.proceed();
		this.upgrade.proceed();
	}

}
