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

	/** Measured only for the new build. */
	static final String MOST_ENTRIES = "heap-10m";

	private static final int LARGE = 64 << 10;

	/**
	 * Caller counts: a load that a replica handles well, four times that, a severe
	 * overload, and a normal load again.
	 */
	private static final int[] STORM = { 64, 256, 4096, 65 };

	private static final int STORM_SECONDS = 5;

	private static final int STOPS = 50;

	private static final int STOP_SECONDS = 6;

	private static final int CLIENTS = 64;

	private static final long START_SECONDS = 20;

	private static final long ENTRIES_IN_SECOND = 25_000;

	private final long entries = Long.getLong("bench.entries");

	private final long mostEntries = Long.getLong("bench.most-entries");

	private final Map<String, Trial> trials = new LinkedHashMap<>();

	Trials() {
		this.trials.put("heap", Trial.ofEach(this::heap));
		this.trials.put(MOST_ENTRIES, Trial.ofEach(this::mostEntries));
		this.trials.put("restart", Trial.ofEach(this::restart));
		this.trials.put("durable-start", Trial.ofEach(this::durableStart));
		this.trials.put("commands", this::commands);
		this.trials.put(BackupCost.NAME, Trial.ofEach(BackupCost::measure));
		this.trials.put("large-value", this::largeValue);
		this.trials.put("scan", this::scan);
		this.trials.put("reads", this::reads);
		this.trials.put("storm", Trial.ofEach(this::storm));
		this.trials.put("stops", Trial.ofEach(this::stops));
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
		long laterBurnIn = options.maxBurnInSeconds() / 2;
		long load = options.warmupSeconds() + options.seconds();
		return switch (name) {
			case MOST_ENTRIES -> START_SECONDS + this.mostEntries / ENTRIES_IN_SECOND;
			case "commands" -> burnIn + options.turns() * options.clients().size() * load;
			case BackupCost.NAME -> burnIn + BackupCost.ENTRIES / ENTRIES_IN_SECOND
					+ 2L * BackupCost.TURNS * (options.warmupSeconds() + BackupCost.SECONDS);
			case "large-value" -> burnIn + laterBurnIn + 2 * options.turns() * load;
			case "scan" -> burnIn + options.turns() * load;
			case "reads" -> burnIn + 3 * laterBurnIn + 4 * options.turns() * load;
			case "stops" -> START_SECONDS + STOPS * STOP_SECONDS;
			case "storm" -> burnIn + STORM.length * STORM_SECONDS;
			default -> 2 * START_SECONDS + this.entries / ENTRIES_IN_SECOND;
		};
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

	private void mostEntries(Options options, Figures figures) throws Exception {
		try (LargeGroup group = new LargeGroup(options, MOST_ENTRIES, this.mostEntries)) {
			group.fill();
			group.awaitCheckpoint();
			figures.add("entries held", this.mostEntries, Limit.NONE);
			figures.add("longest pause of a JVM, s", group.longestPause(), Limit.NONE);
			figures.add("longest command, s", group.longestPut(), Limit.NONE);
		}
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

	private void durableStart(Options options, Figures figures) throws Exception {
		try (LargeGroup group = new LargeGroup(options, "durable-start", this.entries, "--vr.storage.mode=durable")) {
			group.fill();
			figures.add("s", group.crashAndRestart(), Limit.atMost(1));
		}
	}

	private void commands(Map<Build, Options> builds, Function<Build, Figures> figures) throws Exception {
		inTurns(builds, List.of(row("commands", "ours.ClientKv", "")), builds.values().iterator().next().clients(),
				(build, row, turn) -> {
					String clients = "clients: " + turn.clients();
					figures.apply(build).add(clients + ", ops/s", turn.result().throughput(), Limit.atLeast(1));
					figures.apply(build).add(clients + ", p50 us", turn.result().micros(50), Limit.atMost(1));
					figures.apply(build)
						.add(clients + ", replica CPU ms/1,000", turn.result().replicaCpuMillisPerThousand(),
								Limit.atMost(1));
				});
	}

	private void largeValue(Map<Build, Options> builds, Function<Build, Figures> figures) throws Exception {
		Row edit = row("large-value", "compared.TextKv$Edits", "edit").valueBytes(LARGE);
		Row whole = row("large-value", "compared.TextKv", "whole text").valueBytes(LARGE);
		inTurns(builds, List.of(edit, whole), List.of(CLIENTS), (build, row, turn) -> {
			figures.apply(build)
				.add(row.settings() + ", ops/s", turn.result().throughput(), Limit.atLeast((row == edit) ? 2 : 1));
			figures.apply(build)
				.add(row.settings() + ", replica CPU ms/1,000", turn.result().replicaCpuMillisPerThousand(),
						Limit.NONE);
		});
	}

	private void scan(Map<Build, Options> builds, Function<Build, Figures> figures) throws Exception {
		inTurns(builds, List.of(row("scan", "compared.ScanKv", "").reads().place(Place.REPLICAS)), List.of(CLIENTS),
				(build, row, turn) -> figures.apply(build)
					.add("1,000 entries, ops/s", turn.result().throughput(), Limit.atLeast(2)));
	}

	private void reads(Map<Build, Options> builds, Function<Build, Figures> figures) throws Exception {
		List<Row> rows = List.of(row("reads", "ours.OperationsKv-stale", "128 characters, stale"),
				row("reads", "ours.OperationsKv-linearizable", "128 characters, linearizable"),
				row("reads", "ours.OperationsKv-stale", "64 KB, stale").valueBytes(LARGE),
				row("reads", "ours.OperationsKv-linearizable", "64 KB, linearizable").valueBytes(LARGE));
		rows.forEach((row) -> row.reads().place(Place.REPLICAS));
		inTurns(builds, rows, List.of(CLIENTS), (build, row, turn) -> figures.apply(build)
			.add(row.settings() + ", ops/s", turn.result().throughput(), Limit.NONE));
	}

	/**
	 * Have a growing number of callers list entries on one replica. The last step
	 * measures whether the overload affects later callers.
	 */
	private void storm(Options options, Figures figures) throws Exception {
		Row row = row("storm", "compared.ScanKv-all", "").reads()
			.place(Place.BACKUP)
			.flags("-Xmx3g", "-XX:+ExitOnOutOfMemoryError", "-Dvr.timing.request-timeout=5s",
					"-Dvr.limits.state-size=2500MB");
		try (Cluster cluster = new Cluster(row, options)) {
			cluster.burnIn(List.of(CLIENTS));
			double few = 0;
			for (int callers : STORM) {
				LoadResult result = cluster.load(callers, 0, Math.max(STORM_SECONDS, options.seconds()));
				cluster.checkAlive();
				few = (few != 0) ? few : result.throughput();
				figures.add(callers + " callers, lists/s", result.throughput(), Limit.atLeast(1));
				figures.add(callers + " callers, throughput relative to the first", result.throughput() / few,
						Limit.NONE);
				figures.add(callers + " callers, failures", result.errors(), Limit.NONE);
			}
		}
	}

	private void stops(Options options, Figures figures) throws Exception {
		try (LargeGroup group = new LargeGroup(options, "stops", 0)) {
			Stops stops = new Stops(group);
			int unanswered = 0;
			for (int i = 0; i < STOPS; i++) {
				unanswered += stops.stop(i % 3);
			}
			figures.add(STOPS + " stops, writes without a response", unanswered, Limit.atMost(1));
		}
	}

	/**
	 * Create a row for the replicas of either build. The request timeout is long enough
	 * for callers to learn the outcome of their commands even on a busy machine.
	 * @param name the name of the trial
	 * @param kv the class that the load generator uses, if any
	 * @param settings a description of the workload for the result table
	 */
	static Row row(String name, String kv, String settings) {
		return new Row(name, "application", "compared.ComparedReplica", kv, settings).flags("-Xmx3g",
				"-XX:+ExitOnOutOfMemoryError", "-Xlog:safepoint", "-Dvr.timing.request-timeout=60s",
				"-Dvr.limits.state-size=2500MB");
	}

	/**
	 * Start a group of each build, and let the groups take turns with each workload.
	 */
	private static void inTurns(Map<Build, Options> builds, List<Row> rows, List<Integer> clients, TurnResults results)
			throws Exception {
		try (Clusters clusters = new Clusters()) {
			Turns turns = new Turns(builds.values().iterator().next());
			for (Row row : rows) {
				for (Build build : builds.keySet()) {
					turns.add(clusters.warm(row, builds.get(build), clients), row, clients, (turn) -> {
						check(turn.result(), turn.clients());
						results.add(build, row, turn);
					});
				}
			}
			turns.take();
		}
	}

	/**
	 * Generate load and measure it.
	 * @throws IllegalStateException if any operation did not return the correct result
	 */
	static LoadResult checkedLoad(Cluster cluster, int clients, int warmupSeconds, int seconds)
			throws InterruptedException {
		LoadResult result = cluster.load(clients, warmupSeconds, seconds);
		cluster.checkAlive();
		check(result, clients);
		return result;
	}

	private static void check(LoadResult result, int clients) {
		if (result.errors() + result.violations() > 0 || !result.drained()) {
			throw new IllegalStateException("%d errors, %d wrong results%s, with %d clients".formatted(result.errors(),
					result.violations(), result.drained() ? "" : ", some without a result", clients));
		}
	}

	@FunctionalInterface
	private interface TurnResults {

		void add(Build build, Row row, Turn turn);

	}

}
