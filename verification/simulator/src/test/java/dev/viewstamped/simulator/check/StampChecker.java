package dev.viewstamped.simulator.check;

import java.util.Objects;

import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks the error that the primary reports for the group's time. It needs to know which
 * clock is wrong, so it is a step of a {@code Story} and not an invariant of all runs.
 */
public final class StampChecker {

	private static final String PROPERTY = "S8-CLOCK-ERROR";

	private StampChecker() {
	}

	/**
	 * Let time pass, and compare the timestamp of each new entry with the right clocks at
	 * that instant.
	 * @param cluster a cluster with a stable primary and busy clients
	 * @param wrong the member whose clock is wrong
	 * @param nanos how much time to let pass
	 * @param maxErrorNanos the limit for the error that any member reports
	 */
	public static void watch(Cluster cluster, int wrong, long nanos, long maxErrorNanos) {
		SimulatedReplica primary = Objects.requireNonNull(cluster.primary());
		ReplicaInternals inside = ReplicaInternals.of(primary.replica());
		long first = inside.opNumber();
		long checked = first;
		long limit = cluster.events().nowNanos() + nanos;
		while (cluster.events().runNext(limit)) {
			while (checked < inside.opNumber()) {
				long stamp = inside.entry(++checked).timestampNanos();
				long distance = distanceToRightClock(cluster, wrong, stamp);
				check(distance <= errorNanos(primary), PROPERTY,
						"op %d is %d ns from the nearest right clock, but the error is %d ns", checked, distance,
						errorNanos(primary));
				for (SimulatedReplica replica : cluster.replicas()) {
					long errorNanos = errorNanos(replica);
					check(errorNanos >= 0 && errorNanos < maxErrorNanos, PROPERTY,
							"member %d reports an error of %d ns", replica.memberId(), errorNanos);
				}
			}
		}
		check(checked > first, "STORY", "the primary should append entries");
	}

	private static long errorNanos(SimulatedReplica replica) {
		return replica.report().statistics().clock().errorNanos();
	}

	private static long distanceToRightClock(Cluster cluster, int wrong, long stamp) {
		return cluster.others(wrong)
			.stream()
			.mapToLong((right) -> Math.abs(cluster.replica(right).clock().wallClockNanos() - stamp))
			.min()
			.orElseThrow();
	}

}
