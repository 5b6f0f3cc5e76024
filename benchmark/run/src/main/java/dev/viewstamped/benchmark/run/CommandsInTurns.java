package dev.viewstamped.benchmark.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import dev.viewstamped.benchmark.LoadResult;
import dev.viewstamped.benchmark.run.Trial.Figures;

/**
 * A paired measurement of commands. The groups of both builds run simultaneously and take
 * turns under load for a few seconds each. The speed of a shared machine varies by a
 * third within minutes, which would dominate the result if the groups ran one after the
 * other.
 */
final class CommandsInTurns {

	static final String NAME = "commands";

	static final int TURNS = Integer.getInteger("bench.turns", 8);

	static final int WARMUP_SECONDS = 1;

	static final int SECONDS = 2;

	private static final int PORTS_OF_BUILD = 100;

	private final Map<Build, Cluster> clusters = new EnumMap<>(Build.class);

	private CommandsInTurns() {
	}

	/**
	 * Start the groups and measure every number of clients in every turn.
	 * @param builds the location and measurement options of each build
	 * @param figures the result collector of each build
	 */
	static void measure(Map<Build, Options> builds, Function<Build, Figures> figures) throws Exception {
		CommandsInTurns turns = new CommandsInTurns();
		try {
			for (Build build : builds.keySet()) {
				Options options = builds.get(build).withPortPlus(PORTS_OF_BUILD * build.ordinal());
				turns.clusters.put(build, new Cluster(Trials.row(NAME, "ours.ClientKv", ""), options));
				turns.clusters.get(build).burnIn();
			}
			turns.take(builds.get(Build.AFTER).clients(), figures);
		}
		finally {
			for (Cluster cluster : turns.clusters.values()) {
				cluster.close();
			}
		}
	}

	private void take(List<Integer> clients, Function<Build, Figures> figures) throws InterruptedException {
		List<Build> order = new ArrayList<>(this.clusters.keySet());
		for (int turn = 0; turn < TURNS; turn++) {
			for (int number : clients) {
				for (Build build : order) {
					add(number, Trials.checkedLoad(this.clusters.get(build), number, WARMUP_SECONDS, SECONDS),
							figures.apply(build));
				}
			}
			Collections.reverse(order);
		}
	}

	private static void add(int clients, LoadResult result, Figures figures) {
		figures.add("clients: " + clients + ", ops/s", result.throughput(), Limit.atLeast(1));
		figures.add("clients: " + clients + ", p50 us", result.micros(50), Limit.atMost(1));
		figures.add("clients: " + clients + ", replica CPU ms/1,000", result.replicaCpuMillisPerThousand(),
				Limit.atMost(1));
	}

}
