package dev.viewstamped.benchmark.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import dev.viewstamped.benchmark.LoadResult;
import dev.viewstamped.benchmark.run.LargeGroup.Taken;
import dev.viewstamped.benchmark.run.Trial.Figures;
import dev.viewstamped.benchmark.run.Turns.Turn;

/**
 * All rows of the comparison, by name.
 */
final class Trials {

	private static final long START_SECONDS = 20;

	private static final long ENTRIES_IN_SECOND = 25_000;

	private final long entries = Long.getLong("bench.entries");

	private final Map<String, Trial> trials = new LinkedHashMap<>();

	Trials() {
		this.trials.put("commands", this::commands);
		this.trials.put("heap", Trial.ofEach(this::heap));
		this.trials.put("restart", Trial.ofEach(this::restart));
	}

	/**
	 * Look up trials by name.
	 * @param names the trial names, or {@code all} for every trial
	 * @return the trials by name, in the given order
	 */
	Map<String, Trial> find(List<String> names) {
		if (names.equals(List.of("all"))) {
			return this.trials;
		}
		Map<String, Trial> found = new LinkedHashMap<>();
		for (String name : names) {
			Trial trial = this.trials.get(name);
			if (trial == null) {
				throw new IllegalArgumentException("There is no row '%s'. 'bench.rows' may list %s, or be 'all'"
					.formatted(name, this.trials.keySet()));
			}
			found.put(name, trial);
		}
		return found;
	}

	/**
	 * Estimate how long one measurement of one build takes on two otherwise idle CPUs.
	 * @param name the name of the trial
	 * @param options the measurement options
	 * @return the duration in seconds
	 */
	long seconds(String name, Options options) {
		long burnIn = START_SECONDS + options.maxBurnInSeconds();
		long load = options.warmupSeconds() + options.seconds();
		return name.equals("commands") ? burnIn + options.turns() * options.clients().size() * load
				: 2 * START_SECONDS + this.entries / ENTRIES_IN_SECOND;
	}

	private void heap(Options options, Figures figures) throws Exception {
		try (LargeGroup group = new LargeGroup(options, "heap", this.entries)) {
			long emptyPrimary = group.heapBytes("primary");
			long emptyBackup = group.heapBytes("backup");
			group.fill();
			group.awaitCheckpoint();
			heap(group, "primary", emptyPrimary, figures);
			heap(group, "backup", emptyBackup, figures);
		}
	}

	private void heap(LargeGroup group, String role, long emptyBytes, Figures figures) throws Exception {
		double bytes = group.heapBytes(role) - emptyBytes;
		figures.add(role + ", bytes per entry", bytes / this.entries, Limit.atMost(1));
		figures.add(role + ", bytes per entry without the log", (bytes - group.logBytes(role)) / this.entries,
				Limit.NONE);
	}

	private void restart(Options options, Figures figures) throws Exception {
		try (LargeGroup group = new LargeGroup(options, "restart", this.entries)) {
			Taken empty = group.restartBackup();
			group.fill();
			Taken taken = group.restartBackup();
			figures.add("s", taken.seconds(), Limit.atMost(1));
			figures.add("CPU s", taken.cpuSeconds(), Limit.atMost(1));
			figures.add("without entries, s", empty.seconds(), Limit.NONE);
			figures.add("without entries, CPU s", empty.cpuSeconds(), Limit.NONE);
		}
	}

	/**
	 * Start a group of each build, and let the groups take turns under load.
	 */
	private void commands(Map<Build, Options> builds, Function<Build, Figures> figures) throws Exception {
		Options options = builds.values().iterator().next();
		Row row = row("commands", "ours.ClientKv");
		try (Clusters clusters = new Clusters()) {
			Turns turns = new Turns(options);
			for (Build build : builds.keySet()) {
				turns.add(clusters.warm(row, builds.get(build), options.clients()), row, options.clients(),
						(turn) -> record(turn, figures.apply(build)));
			}
			turns.take();
		}
	}

	private static void record(Turn turn, Figures figures) {
		LoadResult result = turn.result();
		if (result.errors() + result.violations() > 0 || !result.drained()) {
			throw new IllegalStateException("%d errors, %d wrong results%s, with %d clients".formatted(result.errors(),
					result.violations(), result.drained() ? "" : ", some without a result", turn.clients()));
		}
		String clients = "clients: " + turn.clients();
		figures.add(clients + ", ops/s", result.throughput(), Limit.atLeast(1));
		figures.add(clients + ", p50 us", result.micros(50), Limit.atMost(1));
		figures.add(clients + ", replica CPU ms/1,000", result.replicaCpuMillisPerThousand(), Limit.atMost(1));
	}

	/**
	 * Create a row for the replicas of either build. The request timeout is long enough
	 * for callers to learn the outcome of their commands even on a busy machine.
	 * @param kv the class that the load generator uses, or an empty string for none
	 */
	static Row row(String name, String kv) {
		return new Row(name, "application", "compared.ComparedReplica", kv, "").flags("-Xmx3g",
				"-XX:+ExitOnOutOfMemoryError", "-Dvr.timing.request-timeout=60s", "-Dvr.limits.state-size=2500MB");
	}

}
