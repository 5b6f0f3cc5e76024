package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.benchmark.Settings;

/**
 * What a replica costs in a new group without load, on average over the members.
 *
 * @param millicores the CPU that it uses
 * @param wakeUps the context switches of all its threads per second
 */
record IdleCost(double millicores, double wakeUps) {

	static final String NAME = "idle";

	private static final int SETTLING_SECONDS = 20;

	private static final int SECONDS = 15;

	/**
	 * Start a group of each build, and measure all of them at the same time.
	 * @return the costs, in the order of the builds
	 */
	static List<IdleCost> measure(Row row, List<Options> builds) throws IOException, InterruptedException {
		try (Clusters clusters = new Clusters()) {
			List<Cluster> groups = new ArrayList<>();
			for (Options build : builds) {
				groups.add(clusters.start(row, build));
			}
			for (Cluster group : groups) {
				group.findPrimary();
			}
			TimeUnit.SECONDS.sleep(SETTLING_SECONDS);
			List<Meter> meters = new ArrayList<>();
			for (Cluster group : groups) {
				meters.add(Meter.start(group));
			}
			TimeUnit.SECONDS.sleep(SECONDS);
			List<IdleCost> costs = new ArrayList<>();
			for (Meter meter : meters) {
				costs.add(meter.read());
			}
			groups.forEach(Cluster::checkAlive);
			return costs;
		}
	}

	record Meter(ThreadCounter cpuNanos, ThreadCounter switches, long startNanos) {

		static Meter start(Cluster group) throws IOException {
			return new Meter(ThreadCounter.cpuNanos(group.replicaPids()),
					ThreadCounter.contextSwitches(group.replicaPids()), System.nanoTime());
		}

		IdleCost read() throws IOException {
			double replicaNanos = Settings.REPLICAS * (System.nanoTime() - this.startNanos);
			return new IdleCost(1e3 * this.cpuNanos.increase() / replicaNanos,
					1e9 * this.switches.increase() / replicaNanos);
		}

	}

}
