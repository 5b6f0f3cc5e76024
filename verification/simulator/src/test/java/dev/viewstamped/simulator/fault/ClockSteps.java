package dev.viewstamped.simulator.fault;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

import dev.viewstamped.simulator.fault.FaultInjector.Kind;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;

/**
 * Steps the wall clocks of most machines together, as a faulty time server does, and
 * corrects them soon. The group must hold back a step of days. It follows a step of
 * minutes, which leaves its time ahead of the clocks for the rest of the run.
 */
final class ClockSteps {

	private static final long DAY_NANOS = Duration.ofDays(1).toNanos();

	private static final long SMALL_STEP_NANOS = Duration.ofMinutes(50).toNanos();

	private final FaultInjector faults;

	private final Cluster cluster;

	private final SplittableRandom random;

	ClockSteps(FaultInjector faults, Cluster cluster) {
		this.faults = faults;
		this.cluster = cluster;
		this.random = new SplittableRandom(cluster.options().seed() * 83);
	}

	void start() {
		// The only member of a group has no one to ask after a restart
		if (this.cluster.options().replicas() > 1) {
			this.cluster.clockStepChecker().limitTo(this.cluster.replica(0).clock().wallClockNanos() + DAY_NANOS / 2);
		}
		later(this::step);
	}

	private void step() {
		if (!this.faults.isActive()) {
			return;
		}
		boolean large = this.random.nextInt(4) != 0;
		long size = large ? this.random.nextLong(1, 366) * DAY_NANOS : SMALL_STEP_NANOS;
		long nanos = (this.random.nextInt(4) == 0) ? -size : size;
		List<SimulatedReplica> stepped = this.cluster.present()
			.stream()
			.filter((replica) -> this.random.nextInt(4) != 0)
			.toList();
		this.faults.count(large ? Kind.CLOCKS_STEP_BY_DAYS : Kind.CLOCKS_STEP_BY_MINUTES);
		jump(stepped, nanos);
		later(() -> {
			jump(stepped, -nanos);
			later(this::step);
		});
	}

	private void jump(List<SimulatedReplica> replicas, long nanos) {
		this.cluster.log()
			.note("wall clocks of " + replicas.stream().map(SimulatedReplica::memberId).toList() + " step by "
					+ Duration.ofNanos(nanos));
		replicas.forEach((replica) -> replica.clock().jumpWallClock(nanos));
	}

	private void later(Runnable action) {
		this.cluster.events().after(this.random.nextLong(4 * this.cluster.options().viewChangeTimeoutNanos()), action);
	}

}
