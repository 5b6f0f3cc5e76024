package dev.viewstamped.internal.protocol.replica.view;

import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport.Reason;

/**
 * Makes a primary whose process is slow transfer leadership to a member that is not. The
 * delay before each further transfer doubles, because the load of being the primary may
 * be the cause, and leadership would then move around constantly. Not in the paper, where
 * a primary stays for as long as it sends anything.
 */
public final class SlowPrimary {

	private static final int WAIT_TIMEOUTS = 4;

	private static final int MAX_DOUBLINGS = 8;

	/** After this many view-change timeouts without a transfer, the backoff is reset. */
	private static final int FORGET_TIMEOUTS = 4096;

	private final ReplicaState state;

	private final LeadershipTransfer leadershipTransfer;

	/** When this replica became a slow primary, or last started a transfer. */
	private long sinceNanos;

	private long transferredNanos;

	private int transfers;

	public SlowPrimary(ReplicaState state, LeadershipTransfer leadershipTransfer) {
		this.state = state;

		this.leadershipTransfer = leadershipTransfer;
	}

	public void tick() {
		long now = this.state.nowNanos();
		long timeoutNanos = this.state.timing().viewChangeTimeoutNanos();
		boolean slow = this.state.isPrimary() && this.state.stalls().isSlow(now);
		if (!slow) {
			this.sinceNanos = now;
			return;
		}
		if (now - this.transferredNanos > FORGET_TIMEOUTS * timeoutNanos) {
			this.transfers = 0;
		}
		long waitNanos = WAIT_TIMEOUTS * timeoutNanos * ((1L << Math.min(this.transfers, MAX_DOUBLINGS)) - 1);
		if (now - this.sinceNanos >= waitNanos && this.leadershipTransfer.hasFasterCandidate()
				&& this.leadershipTransfer.start(Reason.SLOW_PROCESS) == null) {
			this.sinceNanos = now;
			this.transferredNanos = now;
			this.transfers++;
		}
	}

}
