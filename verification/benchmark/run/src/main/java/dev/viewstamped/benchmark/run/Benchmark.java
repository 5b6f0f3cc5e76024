package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import dev.viewstamped.benchmark.LoadResult;
import dev.viewstamped.benchmark.run.Turns.Turn;

/**
 * Measures the selected rows, and writes the raw figures, a report and charts.
 */
public final class Benchmark {

	private static final String RAW_FIGURES = "turns.csv";

	private static final String FAULTS = "faults";

	private static final int FAULT_CLIENTS = 64;

	private static final int FAULT_SECONDS = 8;

	private static final int MILLIS_BEFORE_FAULT = 2000;

	private static final double MICROS_PER_MILLI = 1000;

	private final Options options;

	private final Results results;

	private final List<String> failures = new ArrayList<>();

	private final long startNanos = System.nanoTime();

	private Benchmark(Options options, Results results) {
		this.options = options;
		this.results = results;
	}

	/**
	 * Run the benchmark. The exit status is 1 if a row failed, or had an error or a wrong
	 * result.
	 * @param args ignored; see {@link Options}
	 * @throws Exception if the benchmark cannot run
	 */
	public static void main(String[] args) throws Exception {
		Options options = Options.fromSystemProperties();
		String earlier = System.getProperty("bench.redraw", "");
		Benchmark benchmark = new Benchmark(options,
				earlier.isEmpty() ? new Results(describe(options)) : Results.read(Path.of(earlier)));
		if (earlier.isEmpty()) {
			benchmark.run(new Plan(options));
		}
		List<Path> files = benchmark.report();
		if (!benchmark.failures.isEmpty()) {
			System.exit(1);
		}
		if (Boolean.getBoolean("bench.publish")) {
			Path images = Files.createDirectories(options.systems().resolve("../../docs/images/benchmark"));
			for (Path file : files) {
				Files.copy(file, images.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
			}
		}
	}

	private static String describe(Options options) throws IOException {
		return "%s. Machine: %s. Durable rows write to %s. Burn-in at least %d s, then %d turns of %d s, each after a warm-up of %d s."
			.formatted(LocalDate.now(), Machine.describe(), Files.getFileStore(options.output()).type(),
					options.burnInSeconds(), options.turns(), options.seconds(), options.warmupSeconds());
	}

	private void run(Plan plan) throws IOException, InterruptedException {
		plan.checkInstalled();
		try (Clusters clusters = new Clusters()) {
			for (Lineup lineup : plan.lineups()) {
				if (!attempt(lineup.name(), () -> measure(lineup, clusters))) {
					clusters.retain(List.of());
				}
			}
		}
		for (int round = 1; round <= this.options.rounds(); round++) {
			int number = round;
			for (Row row : plan.faults()) {
				attempt(row.name(), () -> measureFault(row, number));
			}
		}
		if (plan.hasIdleCost()) {
			attempt(IdleCost.NAME, this::measureIdleCost);
		}
		for (String name : plan.experiments().keySet()) {
			attempt(name, () -> plan.experiments().get(name).measure(this.options, this.results));
		}
		for (CpuCost cost : plan.costs()) {
			attempt(cost.lineup(), () -> cost.measure(this.options, this.results));
		}
	}

	/**
	 * Run a step and save the figures so far. A failure does not end the run.
	 * @return whether the step succeeded
	 */
	private boolean attempt(String name, Step step) throws IOException, InterruptedException {
		progress(name);
		try {
			step.run();
			return true;
		}
		catch (InterruptedException ex) {
			throw ex;
		}
		catch (Exception ex) {
			this.failures.add("**`%s` failed**: %s".formatted(name, ex));
			ex.printStackTrace(System.out);
			return false;
		}
		finally {
			this.results.write(this.options.output().resolve(RAW_FIGURES));
		}
	}

	private void measure(Lineup lineup, Clusters clusters) throws IOException, InterruptedException {
		clusters.retain(lineup.rows());
		Turns turns = new Turns(this.options);
		for (Row row : lineup.rows()) {
			progress("  preparing " + row.name());
			List<Integer> clients = lineup.clients().get(row);
			turns.add(clusters.warm(row, this.options, clients), row, clients,
					(turn) -> add(new Series(lineup.name(), row.name(), turn.clients()), turn));
		}
		turns.take();
		measureFootprint(lineup, clusters);
		if (lineup.name().equals(Plan.JOBS)) {
			for (Function<String, Row> system : List.<Function<String, Row>>of(ShopRows::ours, ShopRows::hazelcast)) {
				ShopFaults.measure(clusters.start(system.apply("change"), this.options), system, this.results);
			}
			clusters.retain(List.of());
		}
	}

	private void measureFootprint(Lineup lineup, Clusters clusters) throws IOException, InterruptedException {
		Map<Cluster, Row> shops = new LinkedHashMap<>();
		for (Row row : lineup.rows()) {
			if (ShopRows.isShop(row) && ShopRows.JOBS.containsKey(ShopRows.jobOf(row.name()))) {
				shops.putIfAbsent(clusters.start(row, this.options), row);
			}
		}
		if (!shops.isEmpty() && ThreadCounter.isAvailable()) {
			ShopFootprint.measure(shops, this.results);
		}
	}

	private void add(Series series, Turn turn) {
		LoadResult result = turn.result();
		add(series, turn.number(), result,
				Map.of(Metric.P50, result.micros(50), Metric.P99, result.micros(99), Metric.P999, result.micros(99.9),
						Metric.REPLICA_CPU, result.replicaCpuMillisPerThousand(), Metric.GENERATOR_CPU,
						result.loadCpuMillisPerThousand(), Metric.IDLE_CORES, result.idleCores(), Metric.SLOWEST_SECOND,
						(double) Collections.min(result.perSecond()), Metric.IDLE_CPU, 100 * turn.waitingCores()));
	}

	private void measureIdleCost() throws IOException, InterruptedException {
		Row row = new Rows().get("client");
		IdleCost cost = IdleCost.measure(row, List.of(this.options)).get(0);
		Series series = new Series(IdleCost.NAME, row.name(), 0);
		this.results.add(series, 1, Metric.MILLICORES, cost.millicores());
		this.results.add(series, 1, Metric.WAKE_UPS, cost.wakeUps());
	}

	private void measureFault(Row row, int round) throws IOException, InterruptedException {
		try (Cluster cluster = new Cluster(row, this.options)) {
			cluster.burnIn(List.of(FAULT_CLIENTS));
			Child primary = cluster.findPrimary();
			cluster.startLoad(FAULT_CLIENTS, this.options.warmupSeconds(),
					Math.max(FAULT_SECONDS, this.options.seconds()));
			Thread.sleep(MILLIS_BEFORE_FAULT);
			long faultMicros = TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
			switch (row.fault()) {
				case KILL -> primary.kill();
				case FREEZE -> primary.freeze();
				case TERMINATE -> primary.terminate();
				case NONE -> throw new IllegalStateException("Row " + row.name() + " has no fault");
			}
			LoadResult result = cluster.awaitLoad();
			add(new Series(FAULTS, row.name(), FAULT_CLIENTS), round, result, Map.of(Metric.GAP, result.gap().millis(),
					Metric.RECOVERY, Math.max(0, result.gap().endMicros() - faultMicros) / MICROS_PER_MILLI));
		}
	}

	private void add(Series series, int turn, LoadResult result, Map<Metric, Double> more) {
		long wrong = result.violations() + (result.drained() ? 0 : 1);
		this.results.add(series, turn, Metric.THROUGHPUT, result.throughput());
		this.results.add(series, turn, Metric.ERRORS, result.errors());
		this.results.add(series, turn, Metric.WRONG, wrong);
		more.forEach((metric, value) -> this.results.add(series, turn, metric, value));
		progress(String.format(Locale.ROOT, "  turn %d, clients: %d, %s: %,.0f ops/s, %d errors, %d wrong", turn,
				series.clients(), series.row(), result.throughput(), result.errors(), wrong));
	}

	private void progress(String text) {
		Duration elapsed = Duration.ofNanos(System.nanoTime() - this.startNanos);
		System.out.printf("%2d:%02d %s%n", elapsed.toMinutes(), elapsed.toSecondsPart(), text);
	}

	/**
	 * Print and save the report, and draw the charts.
	 * @return the charts and the raw figures
	 */
	private List<Path> report() throws IOException {
		if (this.results.hasFailures()) {
			this.failures.add("**Some operations failed or had a wrong result.** The logs are in "
					+ this.options.output().resolve("logs"));
		}
		StringBuilder page = new StringBuilder(new Report(this.results).toString());
		this.failures.forEach((failure) -> page.append("\n").append(failure).append("\n"));
		System.out.println();
		System.out.println(page);
		Files.writeString(this.options.output().resolve("benchmark.md"), page);
		Path rawFigures = this.options.output().resolve(RAW_FIGURES);
		this.results.write(rawFigures);
		List<Path> files = new ArrayList<>(new Charts(this.results).draw(this.options.output().resolve("charts")));
		files.add(rawFigures);
		return files;
	}

	@FunctionalInterface
	private interface Step {

		void run() throws Exception;

	}

}
