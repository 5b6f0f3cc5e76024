package dev.viewstamped.internal.boot.actuate;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.transport.ConnectionReport;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.application.ReadinessStateHealthIndicator;

/**
 * A {@code readinessState} indicator that keeps a new instance unready until it has
 * caught up with the group, or has found that there is no state to fetch. Otherwise a
 * rolling update would go on to stop the only replicas that have the state. Once ready,
 * the instance stays ready during an outage of the group.
 */
public final class CatchUpReadiness extends ReadinessStateHealthIndicator {

	/** How many view-change timeouts a new instance waits for configured members. */
	private static final int RESPONSE_TIMEOUTS = 3;

	private final ReplicaGroup group;

	private final BooleanSupplier caughtUp;

	private volatile boolean passed;

	public CatchUpReadiness(ApplicationAvailability availability, ReplicaGroup group, BooleanSupplier caughtUp) {
		super(availability);
		this.group = group;
		this.caughtUp = caughtUp;
	}

	@Override
	protected AvailabilityState getState(ApplicationAvailability availability) {
		if (super.getState(availability) != ReadinessState.ACCEPTING_TRAFFIC || isLoopStuck()) {
			return ReadinessState.REFUSING_TRAFFIC;
		}
		if (isStoppedOrCannotJoin() || this.group.maps().keyWatch().problem() != null) {
			this.passed = false;
		}
		else if (!this.passed && (this.caughtUp.getAsBoolean() || hasNothingToFetch())) {
			this.passed = true;
		}
		return this.passed ? ReadinessState.ACCEPTING_TRAFFIC : ReadinessState.REFUSING_TRAFFIC;
	}

	/**
	 * Return whether the replica has stopped, or cannot join because the group is full.
	 * Unlike an outage, this persists and affects only this instance.
	 */
	private boolean isStoppedOrCannotJoin() {
		ReplicaReport replica = this.group.node().report().replica();
		return replica != null
				&& (replica.status() == Status.STOPPED || replica.condition() instanceof Condition.GroupFull);
	}

	private boolean isLoopStuck() {
		ReplicaReport replica = this.group.node().report().replica();
		return replica != null && replica.condition() instanceof Condition.StuckLoop;
	}

	private boolean hasNothingToFetch() {
		NodeReport report = this.group.node().report();
		ReplicaReport replica = report.replica();
		Condition condition = (report.diagnosis() != null) ? report.diagnosis().condition() : null;
		if (condition instanceof Condition.Discovering discovering) {
			return discovering.noGroup();
		}
		Duration responseTime = this.group.settings().viewChangeTimeout().multipliedBy(RESPONSE_TIMEOUTS);
		if (replica == null || this.group.replica().outage().duration().compareTo(responseTime) < 0) {
			return false;
		}
		return switch (condition) {
			// Conclude that there is no state to fetch only once every member that may be
			// running has answered
			case Condition.Recovering it when it.phase() == Condition.Recovering.Phase.PROBING ->
				it.done() >= report.connections().stream().filter(CatchUpReadiness::mayRunReplica).count();
			// A member that has restarted from its disk
			case Condition.NoQuorum _ ->
				report.storage() != null && replica.configuration().contains(replica.memberId());
			case Condition.BootstrapRefused _ -> true;
			case null, default -> false;
		};
	}

	private static boolean mayRunReplica(ConnectionReport connection) {
		return connection.connected() || connection.silentSeconds() > 0;
	}

}
