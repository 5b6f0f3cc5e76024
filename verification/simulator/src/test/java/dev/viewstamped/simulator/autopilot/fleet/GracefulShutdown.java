package dev.viewstamped.simulator.autopilot.fleet;

import java.util.Optional;

import dev.viewstamped.internal.node.DrainRule;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.report.AutopilotReport;
import dev.viewstamped.internal.protocol.replica.report.AutopilotReport.Drain;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.simulator.autopilot.fleet.Instance.Exit;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;

/**
 * The drain of an instance, and the judgment of whether a fault explains its timeout.
 */
final class GracefulShutdown {

	private final Fleet fleet;

	private final Instance instance;

	private final DrainRule drainRule = new DrainRule(SECOND, () -> false);

	private long startNanos;

	/** Whether a fault has been active since the drain began. */
	private boolean disturbed;

	/** Whether DNS has been down since the drain began. */
	private boolean lackedDns;

	/** Whether a lookup has succeeded in the first half of the drain. */
	private boolean hadLookup;

	GracefulShutdown(Fleet fleet, Instance instance) {
		this.fleet = fleet;
		this.instance = instance;
	}

	void start() {
		this.startNanos = this.fleet.nowNanos();
	}

	/**
	 * Take the next step of the drain.
	 * @return how the process ends, if it ends now
	 */
	Optional<Exit> step(boolean hasCalls) {
		ReplicaReport report = this.instance.report();
		AutopilotReport autopilot = report.membership().autopilot();
		Drain drain = (autopilot != null) ? autopilot.drain() : Drain.RETIRED;
		long elapsedNanos = this.fleet.nowNanos() - this.startNanos;
		this.disturbed |= this.fleet.hasFaults();
		this.lackedDns |= this.fleet.dns().isDown();
		this.hadLookup |= this.instance.prober().hasLookedUpSince(this.startNanos)
				&& elapsedNanos < FleetOptions.DRAIN_TIMEOUT_NANOS / 2;
		DrainRule.Kind step = this.drainRule.next(report, (memberId) -> true).kind();
		if (step == DrainRule.Kind.TRANSFER_LEADERSHIP) {
			this.instance.process().input(Replica::transferLeadership);
		}
		boolean finishesCalls = hasCalls
				&& (drain == Drain.RETIRED || (drain == Drain.ON_DISK && report.quorum().hasQuorum()));
		if (step == DrainRule.Kind.DONE && !finishesCalls) {
			return Optional.of((drain == Drain.RETIRED && this.instance.discovers()) ? Exit.RETIRED : Exit.WITH_ALL);
		}
		if (elapsedNanos <= FleetOptions.DRAIN_TIMEOUT_NANOS) {
			return Optional.empty();
		}
		// Without a lookup, an instance must assume that a replacement is starting
		boolean lackedLookup = this.lackedDns && !this.hadLookup;
		if (lackedLookup && !this.disturbed) {
			this.fleet.excuse("S31-MAJORITY");
		}
		return Optional.of((this.disturbed || lackedLookup) ? Exit.FAULT : Exit.TIMED_OUT);
	}

}
