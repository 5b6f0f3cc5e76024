package dev.viewstamped.simulator.check;

import java.util.UUID;

import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.check.ViewLog.View;
import org.jspecify.annotations.Nullable;

/**
 * One process of a member, as tracked by the checkers.
 */
final class Incarnation {

	private final int memberId;

	private final int number;

	private final @Nullable ReplicaInternals inside;

	private @Nullable ReplicaReport last;

	private long comparedAt = -1;

	private @Nullable View settledView;

	private final KnownIncarnations knownIncarnations = new KnownIncarnations();

	/**
	 * Start tracking a process.
	 * @param memberId the member
	 * @param number the sequence number of the process, starting at 1
	 * @param inside the internal state of the process, or {@code null} if only its
	 * reports are checked
	 */
	Incarnation(int memberId, int number, @Nullable ReplicaInternals inside) {
		this.memberId = memberId;
		this.number = number;
		this.inside = inside;
	}

	int memberId() {
		return this.memberId;
	}

	int number() {
		return this.number;
	}

	@Nullable ReplicaInternals inside() {
		return this.inside;
	}

	/**
	 * Return the report after the previous step.
	 * @return the report, or {@code null} at the first step
	 */
	@Nullable ReplicaReport last() {
		return this.last;
	}

	/**
	 * Return the member incarnations that the process knew after the previous step.
	 */
	KnownIncarnations knownIncarnations() {
		return this.knownIncarnations;
	}

	/**
	 * Record that the log of a view is final in this process.
	 * @return whether this was already recorded
	 */
	boolean settlesIn(View view) {
		boolean settled = view.equals(this.settledView);
		this.settledView = view;
		return settled;
	}

	/**
	 * Record the latest report that was checked.
	 */
	void setLast(ReplicaReport report) {
		this.last = report;
	}

	/**
	 * Record that the process was checked against all other state.
	 * @param changes the change count of that state at the time
	 */
	void setComparedAt(long changes) {
		this.comparedAt = changes;
	}

	/**
	 * Return whether the state that the process was checked against is unchanged.
	 * @param changes the current change count of that state
	 */
	boolean isComparedAt(long changes) {
		return this.comparedAt == changes;
	}

	/**
	 * Return whether the process has the state of a group.
	 * @return {@code true} if other replicas may fetch the state from it
	 */
	boolean hasStateOf(UUID groupId) {
		return hasState(this.last) && this.last != null && this.last.groupId().equals(groupId);
	}

	/**
	 * Return whether the process has the state of a group, or had it when it stopped
	 * permanently.
	 */
	boolean hadStateOf(UUID groupId) {
		ReplicaReport report = this.last;
		boolean stopped = report != null && report.status() == Status.STOPPED && report.groupId().equals(groupId);
		return stopped || hasStateOf(groupId);
	}

	/**
	 * Return whether a replica has the state of its group, possibly as of an earlier
	 * epoch.
	 * @param report the replica's report
	 */
	static boolean hasState(@Nullable ReplicaReport report) {
		return report != null && switch (report.status()) {
			case NORMAL, VIEW_CHANGE, TRANSITIONING, RETIRED -> true;
			default -> false;
		};
	}

}
