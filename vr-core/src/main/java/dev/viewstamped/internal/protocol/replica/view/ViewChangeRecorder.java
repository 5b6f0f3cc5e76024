package dev.viewstamped.internal.protocol.replica.view;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Records the latest view changes for operators. It has no influence on the protocol. A
 * record spans the time from leaving a normal view to being normal again, however many
 * views failed in between.
 */
final class ViewChangeRecorder {

	static final long UNKNOWN = Long.MIN_VALUE;

	/** The number of view changes kept, far more than can occur between two reports. */
	private static final int MAX_RECORDS = 16;

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private List<ViewChangeReport> completed = List.of();

	private @Nullable Change current;

	ViewChangeRecorder(ReplicaState state, FailureDetector failureDetector) {
		this.state = state;
		this.failureDetector = failureDetector;
	}

	/**
	 * Record that the replica is about to leave the view in which it is normal.
	 * @param pausedSinceNanos when the primary was last known to accept commands, or
	 * {@link #UNKNOWN}
	 * @param voted whether any member is known to have voted against the view
	 */
	void leavingNormalView(Reason reason, long pausedSinceNanos, boolean voted) {
		this.current = new Change(this.state.epoch(), this.state.primary(), reason, pausedSinceNanos, voted);
	}

	/**
	 * Record that the replica is about to leave a view that has not started.
	 */
	void leavingFailedView() {
		if (this.current != null) {
			this.current.skippedPrimaries.add(this.state.primary());
		}
	}

	/**
	 * Record that a member has announced the view that this replica is changing to. If it
	 * is the previous primary and no member has voted for a view change, the change is
	 * reported as a leadership transfer.
	 */
	void announcedBy(int memberId) {
		Change change = this.current;
		if (change != null && change.reason == Reason.FOLLOWED && !change.voted && memberId == change.previousPrimary) {
			change.reason = Reason.LEADERSHIP_TRANSFER;
			change.pausedSinceNanos = change.leftNanos;
		}
	}

	void becameNormal() {
		Change change = this.current;
		this.current = null;
		if (change == null || change.epoch != this.state.epoch()) {
			return;
		}
		boolean stopping = change.reason == Reason.LEADERSHIP_TRANSFER && change.previousPrimary != this.state.self()
				&& this.failureDetector.isStopping(change.previousPrimary);
		List<ViewChangeReport> reports = new ArrayList<>(this.completed);
		reports.add(new ViewChangeReport(change.epoch, this.state.view(), this.state.primary(), change.previousPrimary,
				stopping ? Reason.PRIMARY_STOPPING : change.reason, List.copyOf(change.skippedPrimaries),
				(change.pausedSinceNanos != UNKNOWN) ? this.state.nowNanos() - change.pausedSinceNanos : -1));
		this.completed = List.copyOf(reports.subList(Math.max(0, reports.size() - MAX_RECORDS), reports.size()));
	}

	List<ViewChangeReport> completed() {
		return this.completed;
	}

	private final class Change {

		private final long leftNanos = ViewChangeRecorder.this.state.nowNanos();

		private final Set<Integer> skippedPrimaries = new LinkedHashSet<>();

		private final long epoch;

		private final int previousPrimary;

		private final boolean voted;

		private Reason reason;

		private long pausedSinceNanos;

		Change(long epoch, int previousPrimary, Reason reason, long pausedSinceNanos, boolean voted) {
			this.epoch = epoch;
			this.previousPrimary = previousPrimary;
			this.reason = reason;
			this.pausedSinceNanos = pausedSinceNanos;
			this.voted = voted;
		}

	}

}
