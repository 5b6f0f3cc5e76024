package dev.viewstamped.simulator.check;

import dev.viewstamped.internal.protocol.replica.ReplicaChangeDetector;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import org.jspecify.annotations.Nullable;

/**
 * Observes a replica after each of its steps and passes the result to the checkers.
 */
public final class Observation {

	private final SimulatedReplica process;

	private final Cluster cluster;

	private @Nullable ReplicaReport lastReport;

	private @Nullable ReplicaChangeDetector glance;

	/** Whether time has passed since the last report was taken. */
	private boolean outdated;

	private long changes;

	private int restored;

	public Observation(SimulatedReplica process, Cluster cluster) {
		this.process = process;

		this.cluster = cluster;
	}

	/**
	 * Reset the state for a new incarnation.
	 */
	public void reset() {
		this.lastReport = null;
		this.glance = null;
		this.outdated = false;
		this.changes = 0;
		this.restored = 0;
	}

	/**
	 * Return the cached report. Values that change only with time are as of the last
	 * other change.
	 */
	public ReplicaReport known() {
		ReplicaReport report = this.lastReport;
		if (report == null) {
			throw new IllegalStateException("Member " + this.process.memberId() + " is not up");
		}
		return report;
	}

	/**
	 * Return the latest report, refreshing it if time has passed.
	 */
	public ReplicaReport report() {
		ReplicaReport report = known();
		ReplicaChangeDetector current = this.glance;
		if (this.outdated && current != null) {
			report = current.report();
			this.lastReport = report;
			this.outdated = false;
		}
		return report;
	}

	/**
	 * Observe the replica after a step.
	 */
	public void onStep() {
		ReplicaChangeDetector current = (this.glance != null) ? this.glance
				: new ReplicaChangeDetector(this.process.replica());
		this.glance = current;
		long changesNow = this.process.stateMachine().changes();
		boolean same = current.isUnchanged() && changesNow == this.changes;
		this.changes = changesNow;
		if (same && this.lastReport != null && this.cluster.checker().observeSame(this.process.memberId())) {
			this.outdated = true;
		}
		else {
			changed();
		}
		this.cluster.onStep(this.process);
	}

	private void changed() {
		ReplicaReport report = this.process.replica().report();
		AppliedHistory history = this.process.stateMachine().appliedHistory();
		this.cluster.log().noteChange(this.lastReport, report);
		int restoredNow = history.restored().count();
		this.cluster.progress().onStep(this.lastReport, report, restoredNow - this.restored);
		this.restored = restoredNow;
		ReplicaReport before = this.lastReport;
		this.lastReport = report;
		this.outdated = false;
		int incarnation = this.process.incarnation();
		if (report.status() == Status.NORMAL && this.process.memberState().becomesNormal(report.configuration().epoch())
				&& incarnation > 1) {
			this.cluster.recovered();
		}
		this.cluster.checker().observe(this.process.memberId(), incarnation, report, history);
		this.cluster.witnessChecker().observe(this.process, before, report);
	}

}
