package dev.viewstamped.internal.protocol.replica.view;

import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport.Reason;

/**
 * Makes a primary whose application has never been ready transfer leadership to an
 * eligible member, as does one that finds unreadable entries if that member finds none.
 * View changes and reconfigurations choose the primary by member ID alone, so they may
 * choose an instance whose application fails to start, or whose rollout is held. Such a
 * primary starts the transfer before it executes a command, and waits twice as long after
 * each attempt that fails. Not in the paper.
 */
public final class IneligiblePrimary {

	/**
	 * How long a new group's first primary may take to become ready before it transfers
	 * leadership, as a multiple of the view-change timeout.
	 */
	private static final int FOUNDER_TIMEOUTS = 3;

	private static final int MAX_DOUBLINGS = 6;

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final LeadershipTransfer leadershipTransfer;

	/** The start of the delay before the next leadership transfer attempt. */
	private long sinceNanos;

	private int attempts;

	public IneligiblePrimary(ReplicaState state, FailureDetector failureDetector,
			LeadershipTransfer leadershipTransfer) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.leadershipTransfer = leadershipTransfer;
		this.sinceNanos = state.nowNanos();
	}

	/**
	 * Start a transfer if one is due. Called at each tick, and on entering a view.
	 */
	public void proceed() {
		boolean needed = this.state.isPrimary()
				&& (this.failureDetector.lifecycle(this.state.self()) == Lifecycle.STARTING
						|| this.leadershipTransfer.hasCandidateThatReadsMore());
		if (!needed || this.leadershipTransfer.candidate() == LeadershipTransfer.NONE) {
			this.sinceNanos = this.state.nowNanos();
			this.attempts = needed ? this.attempts : 0;
		}
		else if (this.state.nowNanos() - this.sinceNanos >= delayNanos()
				&& this.leadershipTransfer.start(Reason.NOT_READY) == null) {
			this.sinceNanos = this.state.nowNanos();
			this.attempts++;
		}
	}

	private long delayNanos() {
		long timeoutNanos = this.state.timing().viewChangeTimeoutNanos();
		if (this.attempts > 0) {
			return timeoutNanos << Math.min(this.attempts, MAX_DOUBLINGS);
		}
		return (this.state.epoch() == 0 && this.state.view() == 0) ? FOUNDER_TIMEOUTS * timeoutNanos : 0;
	}

}
