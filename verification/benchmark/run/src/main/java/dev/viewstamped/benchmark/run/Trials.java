package dev.viewstamped.benchmark.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

import dev.viewstamped.benchmark.LoadResult;
import dev.viewstamped.benchmark.Settings;
import dev.viewstamped.benchmark.run.LargeGroup.Taken;
import dev.viewstamped.benchmark.run.Trial.Figures;
import dev.viewstamped.benchmark.run.Turns.Turn;

/**
 * All rows of the comparison, by name.
 */
final class Trials {

	private static final String ENDURANCE = "endurance";

	private static final String KV = "ours.ClientKv";

	private static final List<Integer> MANY_KEYS_CLIENTS = List.of(64);

	private static final long START_SECONDS = 20;

	private static final long ENTRIES_IN_SECOND = 25_000;

	private final long entries = Long.getLong("bench.entries");

	private final int keys = Integer.getInteger("bench.keys");

	private final int enduranceSeconds = Integer.getInteger("bench.endurance");

	private final Map<String, Trial> trials = new LinkedHashMap<>();

	Trials() {
		this.trials.put("commands", inTurns(row("commands", KV, 3), Options::clients));
		this.trials.put("durable",
				inTurns(row("durable", KV, 3).arguments("--vr.storage.mode=durable").onDisk(), Options::clients));
		this.trials.put("at-backup",
				inTurns(row("at-backup", "compared.BackupKv", 3).arguments("--vr.storage.mode=durable")
					.onDisk()
					.slowed(1000, 2000), (options) -> List.of(1)));
		for (String role : List.of("primary", "backup")) {
			String name = "locks-at-" + role;
			this.trials.put(name,
					inTurns(row(name, "compared.LockKv:" + role, 1).arguments("--vr.storage.mode=durable")
						.onDisk()
						.slowed(40_000, 0), (options) -> List.of(1)));
		}
		this.trials.put("large",
				inTurns(row("large", KV, 4).flags("-D" + Settings.VALUE_LENGTH + "=100000"), (options) -> List.of(32)));
		this.trials.put("many-keys", inTurns(row("many-keys", KV, 2).keys(this.keys), (options) -> MANY_KEYS_CLIENTS));
		this.trials.put("heap", Trial.ofEach(this::heap));
		this.trials.put("restart", Trial.ofEach(this::restart));
		this.trials.put(Rollout.NAME, Trial.ofEach(Trials::rollout));
		this.trials.put("disk", Trial.ofEach(Trials::disk));
		if (ThreadCounter.isAvailable()) {
			this.trials.put(IdleCost.NAME, Trials::idle);
		}
		this.trials.put("idle-failover", Trial.ofEach(Trials::idleFailover));
		this.trials.put("start", Trials::start);
		this.trials.put(ENDURANCE, this::endurance);
	}

	/**
	 * Look up trials by name.
	 * @param names the trial names, or {@code all} for every trial except the endurance
	 * @return the trials by name, in the given order
	 */
	Map<String, Trial> find(List<String> names) {
		if (names.equals(List.of("all"))) {
			return find(this.trials.keySet().stream().filter((name) -> !name.equals(ENDURANCE)).toList());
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
		long fill = this.keys / ENTRIES_IN_SECOND;
		return switch (name) {
			case "commands", "durable" -> burnIn + options.turns() * options.clients().size() * load;
			case "at-backup", "locks-at-primary", "locks-at-backup", "large" -> burnIn + options.turns() * load;
			case "many-keys" -> fill + burnIn + options.turns() * load;
			case IdleCost.NAME -> 2 * START_SECONDS;
			case "start" -> options.turns() * START_SECONDS / 2;
			case ENDURANCE -> 2 * (START_SECONDS + fill) + this.enduranceSeconds / 2;
			default -> 2 * START_SECONDS + this.entries / ENTRIES_IN_SECOND;
		};
	}

	private void heap(Options options, Figures figures) throws Exception {
		try (Cluster cluster = new Cluster(row("heap", "", 3), options)) {
			LargeGroup group = new LargeGroup(cluster);
			long emptyPrimary = group.heapBytes("primary");
			long emptyBackup = group.heapBytes("backup");
			group.fill(this.entries);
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
		try (Cluster cluster = new Cluster(row("restart", "", 3), options)) {
			LargeGroup group = new LargeGroup(cluster);
			Taken empty = group.restartBackup();
			group.fill(this.entries);
			Taken taken = group.restartBackup();
			figures.add("s", taken.seconds(), Limit.atMost(1));
			figures.add("CPU s", taken.cpuSeconds(), Limit.atMost(1));
			figures.add("without entries, s", empty.seconds(), Limit.NONE);
			figures.add("without entries, CPU s", empty.cpuSeconds(), Limit.NONE);
		}
	}

	private static void rollout(Options options, Figures figures) throws Exception {
		Rollout rollout = Rollout.measure(options);
		figures.add("added after writing, s", rollout.addedSeconds(rollout.first()), Limit.atMost(1));
		figures.add("added, s", rollout.addedSeconds(rollout.second()), Limit.atMost(1));
		figures.add("slowest write, ms",
				1000 * Math.max(rollout.first().slowestWriteSeconds(), rollout.second().slowestWriteSeconds()),
				Limit.atMost(1.25));
	}

	/**
	 * Measure what the state adds to the start of a durable replica that was stopped
	 * gracefully.
	 */
	private static void disk(Options options, Figures figures) throws Exception {
		try (Cluster cluster = new Cluster(row("disk", "", 2).arguments("--vr.storage.mode=durable").onDisk(),
				options)) {
			LargeGroup group = new LargeGroup(cluster);
			group.restartBackup(Child::stop);
			double emptySeconds = group.restartBackup(Child::stop).seconds();
			group.fill(Rollout.ENTRIES);
			figures.add("added after writing, s", group.restartBackup(Child::stop).seconds() - emptySeconds,
					Limit.atMost(1));
			figures.add("added, s", group.restartBackup(Child::stop).seconds() - emptySeconds, Limit.atMost(1));
		}
	}

	/**
	 * Start a group of each build, and let the groups take turns under load.
	 */
	private static Trial inTurns(Row row, Function<Options, List<Integer>> numbersOfClients) {
		return (builds, figures) -> {
			Options options = builds.values().iterator().next();
			List<Integer> clients = numbersOfClients.apply(options);
			try (Clusters clusters = new Clusters()) {
				Turns turns = new Turns(options);
				for (Build build : builds.keySet()) {
					turns.add(clusters.warm(row, builds.get(build), clients), row, clients,
							(turn) -> record(turn, figures.apply(build)));
				}
				turns.take();
			}
		};
	}

	private static void record(Turn turn, Figures figures) {
		LoadResult result = verify(turn.result(), turn.clients());
		String clients = "clients: " + turn.clients();
		figures.add(clients + ", ops/s", result.throughput(), Limit.atLeast(1));
		figures.add(clients + ", p50 us", result.micros(50), Limit.atMost(1));
		figures.add(clients + ", replica CPU ms/1,000", result.replicaCpuMillisPerThousand(), Limit.atMost(1));
		figures.add(clients + ", replica and generator CPU ms/1,000",
				result.replicaCpuMillisPerThousand() + result.loadCpuMillisPerThousand(), Limit.atMost(1));
	}

	/**
	 * Return a result if all its operations succeeded, and fail otherwise.
	 */
	static LoadResult verify(LoadResult result, int clients) {
		if (result.errors() + result.violations() > 0 || !result.drained()) {
			throw new IllegalStateException("%d errors, %d wrong results%s, with %d clients".formatted(result.errors(),
					result.violations(), result.drained() ? "" : ", some without a result", clients));
		}
		return result;
	}

	private static void idle(Map<Build, Options> builds, Function<Build, Figures> figures) throws Exception {
		Iterator<IdleCost> costs = IdleCost.measure(row(IdleCost.NAME, "", 1), List.copyOf(builds.values())).iterator();
		for (Build build : builds.keySet()) {
			IdleCost cost = costs.next();
			figures.apply(build).add(Metric.MILLICORES.heading(), cost.millicores(), Limit.atMost(1));
			figures.apply(build).add(Metric.WAKE_UPS.heading(), cost.wakeUps(), Limit.atMost(1));
		}
	}

	/**
	 * Freeze the primary of an idle group, and time one command at a backup, several
	 * times.
	 */
	private static void idleFailover(Options options, Figures figures) throws Exception {
		try (Cluster cluster = new Cluster(row("idle-failover", "", 1), options)) {
			for (int turn = 0; turn < options.turns(); turn++) {
				figures.add("s", new LargeGroup(cluster).failOverWhileIdle(), Limit.atMost(1.05));
			}
		}
	}

	private static void start(Map<Build, Options> builds, Function<Build, Figures> figures) throws Exception {
		List<Build> order = new ArrayList<>(builds.keySet());
		for (int turn = 0; turn < builds.get(order.get(0)).turns(); turn++) {
			for (Build build : order) {
				start(builds.get(build), figures.apply(build));
			}
			Collections.reverse(order);
		}
	}

	private static void start(Options options, Figures figures) throws Exception {
		double without = StartCost.measure(options, false).startedSeconds();
		StartCost with = StartCost.measure(options, true);
		figures.add("without the library, CPU s", without, Limit.NONE);
		figures.add("added by the library, CPU s", with.startedSeconds() - without, Limit.atMost(1));
		figures.add("added with the first command, CPU s", with.usedSeconds() - without, Limit.atMost(1));
	}

	/**
	 * Run the groups of all builds and storage modes at the same time. A group that fails
	 * does not keep the others from printing their figures.
	 */
	private void endurance(Map<Build, Options> builds, Function<Build, Figures> figures) throws Exception {
		List<Row> rows = List.of(row(ENDURANCE, KV, 1).keys(this.keys),
				row(ENDURANCE + "-durable", KV, 1).keys(this.keys).arguments("--vr.storage.mode=durable").onDisk());
		ExecutorService threads = Executors.newCachedThreadPool();
		try (Clusters clusters = new Clusters()) {
			List<Callable<Void>> runs = new ArrayList<>();
			for (Row row : rows) {
				for (Build build : builds.keySet()) {
					Endurance endurance = new Endurance(row, clusters.start(row, builds.get(build)),
							this.enduranceSeconds);
					runs.add(() -> {
						if (!endurance.run(threads, figures.apply(build)) && build == Build.AFTER) {
							throw new IllegalStateException(
									"A backup of '" + row.name() + "' returned only after the load");
						}
						return null;
					});
				}
			}
			for (Future<Void> run : threads.invokeAll(runs)) {
				run.get();
			}
		}
		finally {
			threads.shutdownNow();
		}
	}

	/**
	 * Create a row for the replicas of either build. The request timeout is long enough
	 * for callers to learn the outcome of their commands even on a busy machine.
	 * @param kv the class that the load generator uses, or an empty string for none
	 */
	static Row row(String name, String kv, int heapGigabytes) {
		return new Row(name, "application", "compared.ComparedReplica", kv, "").flags("-Xmx" + heapGigabytes + "g",
				"-XX:+ExitOnOutOfMemoryError", "-Dvr.timing.request-timeout=60s", "-Dvr.limits.state-size=2500MB");
	}

}
