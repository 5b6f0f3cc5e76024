package dev.viewstamped.internal.protocol.replica.view;

import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.StallWatch;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Makes a primary that alone is held up, by its process, sweeps or checkpoint, transfer
 * leadership. Not in the paper, where a primary stays for as long as it sends anything.
 * <p>
 * The load of being the primary may be the cause, and each new primary then becomes as
 * slow. So every member counts the slow primaries that the group has left, and each of
 * them delays the next transfer.
 */
public final class SlowPrimary {

	/** The view-change timeouts between the first two transfers. It doubles each time. */
	private static final long BACKOFF_TIMEOUTS = 300;

	/**
	 * The view-change timeouts after which a primary that holds all writes hands over
	 * despite the backoff. It quadruples each time.
	 */
	private static final long BLOCKED_TIMEOUTS = 2;

	private static final long MAX_BLOCKED_TIMEOUTS = 32;

	private static final int MAX_COUNTED_TRANSFERS = 4;

	/** After this many view-change timeouts without a transfer, the backoff is reset. */
	private static final int FORGET_TIMEOUTS = 4096;

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final LeadershipTransfer leadershipTransfer;

	private int lastPrimary = LeadershipTransfer.NONE;

	private long transferredNanos;

	private int transfers;

	/** When this primary may start a transfer again, if its last one does not finish. */
	private long retryNanos;

	private int attempts;

	public SlowPrimary(ReplicaState state, FailureDetector failureDetector, LeadershipTransfer leadershipTransfer) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.leadershipTransfer = leadershipTransfer;
		this.retryNanos = state.nowNanos();
	}

	public void tick() {
		long now = this.state.nowNanos();
		countTransfers(now);
		Reason reason = (this.state.isPrimary() && now - this.retryNanos >= 0) ? reasonToTransfer(now) : null;
		if (reason != null && this.leadershipTransfer.start(reason) == null) {
			this.attempts = Math.min(this.attempts + 1, MAX_COUNTED_TRANSFERS);
			this.retryNanos = now + timeouts(1L << (2 * this.attempts));
		}
	}

	private void countTransfers(long now) {
		if (now - this.transferredNanos > timeouts(FORGET_TIMEOUTS)) {
			this.transfers = 0;
		}
		if (!this.state.isNormal() || this.state.primary() == this.lastPrimary) {
			return;
		}
		int previous = this.lastPrimary;
		if (previous != LeadershipTransfer.NONE && isRunningSlowly(previous)) {
			this.transfers = Math.min(this.transfers + 1, MAX_COUNTED_TRANSFERS);
			this.transferredNanos = now;
		}
		this.lastPrimary = this.state.primary();
		this.attempts = 0;
	}

	private boolean isRunningSlowly(int memberId) {
		boolean slow = this.failureDetector.isStalling(memberId)
				|| this.failureDetector.obstacleOf(memberId) == Obstacle.CHECKPOINT;
		return this.state.isMember(memberId) && slow && (memberId == this.state.self()
				|| (this.failureDetector.isInContact(memberId) && !this.failureDetector.hasProbablyExited(memberId)));
	}

	private @Nullable Reason reasonToTransfer(long now) {
		long blockedTimeouts = Math.min(BLOCKED_TIMEOUTS << (2 * this.transfers), MAX_BLOCKED_TIMEOUTS);
		long aloneNanos = this.failureDetector.nanosSinceSharedWait();
		if (Math.min(this.state.memory().blockedNanos(Obstacle.SWEEP), aloneNanos) > timeouts(blockedTimeouts)) {
			return Reason.SLOW_SWEEP;
		}
		if (Math.min(this.state.memory().blockedNanos(Obstacle.CHECKPOINT), aloneNanos) > timeouts(blockedTimeouts)) {
			return Reason.SLOW_CHECKPOINT;
		}
		boolean slowSweeps = this.state.memory().sweepWaits().isStillSlow(now);
		// A replica still counts as slow for a while after a shared wait
		boolean slow = (slowSweeps || this.state.stalls().isStillSlow(now)) && aloneNanos > StallWatch.SLOW_NANOS;
		boolean backsOff = this.transfers > 0
				&& now - this.transferredNanos < timeouts(BACKOFF_TIMEOUTS << (this.transfers - 1));
		if (!slow || backsOff || !this.leadershipTransfer.hasFasterCandidate()) {
			return null;
		}
		return slowSweeps ? Reason.SLOW_SWEEP : Reason.SLOW_PROCESS;
	}

	private long timeouts(long count) {
		return count * this.state.timing().viewChangeTimeoutNanos();
	}

}
