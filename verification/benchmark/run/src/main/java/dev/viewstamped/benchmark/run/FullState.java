package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.benchmark.Settings;
import org.HdrHistogram.Histogram;

/**
 * Measures the latency of {@link WorkloadA} on a durable state at nine tenths of its
 * quota. A turn lasts until a file with the whole state has been written and, for this
 * library, the old generation has been collected. Further turns measure how many updates
 * each system takes at most.
 */
final class FullState {

	static final String NAME = "full-state";

	/** Only this library, for trying JVM options. */
	static final String ALONE = NAME + "-alone";

	private static final double QUOTA_PER_HEAP = 0.4;

	private static final double FILLED = 0.9;

	/** The key, the quotes of the value, and the overhead of an entry. */
	private static final int ENTRY_BYTES = WorkloadA.VALUE_LENGTH + 60;

	/**
	 * Each system writes its file after nearly half as many updates as it has records. A
	 * turn's lead-in starts after this many, so that the turn need not last four minutes.
	 */
	private static final double SKIPPED_UPDATES_PER_RECORD = 0.3;

	/**
	 * How long the workload runs before a turn. The skipped updates leave hashing and
	 * garbage behind, and a paced load takes paths that the burn-in has not compiled.
	 */
	private static final int LEAD_IN_SECONDS = 25;

	private static final int BATCHES_PER_POLL = 20;

	private static final long BURN_IN_FACTOR = 3;

	private static final int MIN_TURN_SECONDS = 60;

	private static final Duration SATURATED_TURN = Duration.ofSeconds(15);

	private static final int MAX_WAIT_SECONDS = 900;

	private static final int POLL_MILLIS = 500;

	private static final double MICROS_PER_MILLI = 1000;

	private static final double NANOS_PER_MILLI = 1e6;

	private final String system;

	private final Cluster cluster;

	private final int records;

	private final WorkloadA workload;

	private String latestFile;

	private long updatesAtLatestFile;

	private FullState(String system, Cluster cluster, int records, Duration burnIn) throws Exception {
		this.system = system;
		this.cluster = cluster;
		this.records = records;
		this.workload = new WorkloadA(cluster.endpoint(0).port(), records);
		for (int id = 0; id < Settings.REPLICAS; id++) {
			cluster.endpoint(id).awaitHealthy();
		}
		this.workload.insert();
		this.latestFile = progress().file();
		CompilerPriority.raisedDuring(cluster.pids(), () -> this.workload.runFast(burnIn));
		System.out.printf("  %s: %,d records, and %,d updates in the burn-in%n", system, records,
				this.workload.updates());
	}

	static void compare(Options options, Results results) throws Exception {
		measure(List.of(ShopRows.OURS, ShopRows.REFERENCE), options, results);
	}

	static void measureAlone(Options options, Results results) throws Exception {
		measure(List.of(ShopRows.OURS), options, results);
	}

	private static void measure(List<String> systems, Options options, Results results) throws Exception {
		try (Clusters clusters = new Clusters()) {
			List<FullState> entrants = new ArrayList<>();
			for (String system : systems) {
				String advised = advisedOptions(options);
				// The last option counts, as it does for the JVM
				long heapMegabytes = Long.parseLong(find(".*-Xmx(\\d+)m", advised + " " + options.flags()));
				int records = (int) (FILLED * QUOTA_PER_HEAP * (heapMegabytes << 20) / ENTRY_BYTES);
				entrants.add(new FullState(system, clusters.start(row(system, advised), options), records,
						Duration.ofSeconds(BURN_IN_FACTOR * options.burnInSeconds())));
			}
			for (int turn = 1; turn <= options.rounds(); turn++) {
				for (FullState entrant : entrants) {
					entrant.takeTurn(turn, options.output(), results);
				}
				Collections.reverse(entrants);
			}
			for (int turn = 1; turn <= options.rounds(); turn++) {
				for (FullState entrant : entrants) {
					entrant.takeSaturatedTurn(turn, results);
				}
				Collections.reverse(entrants);
			}
		}
	}

	private static String advisedOptions(Options build) throws IOException {
		return find("JAVA_TOOL_OPTIONS=(.*UseZGC.*)",
				Files.readString(build.systems().resolve("../../docs/to-production.md")));
	}

	private static String find(String pattern, String text) {
		Matcher matcher = Pattern.compile(pattern).matcher(text);
		if (!matcher.find()) {
			throw new IllegalStateException("The manual's JVM options do not match " + pattern);
		}
		return matcher.group(1);
	}

	private static Row row(String system, String advised) {
		boolean redis = system.equals(ShopRows.REFERENCE);
		return new Row(NAME + "/" + system, redis ? "shop-redis" : "shop-ours",
				redis ? "shop.redis.RedisShop" : "shop.ours.ReplicatedShop", "", "")
			.onDisk()
			// Two slow cores have no time for security filters and observations
			.arguments("--vr.storage.mode=durable", "--spring.security.filter.dispatcher-types=error",
					"--management.observations.enable.all=false")
			.flags("-Dbench.append-only=true")
			.flags(advised.split(" "));
	}

	private void takeTurn(int turn, Path directory, Results results) throws Exception {
		do {
			skipUpdates();
			CompilerPriority.raisedDuring(this.cluster.pids(), () -> this.workload
				.runPaced(new CompletableFuture<>().completeOnTimeout("", LEAD_IN_SECONDS, TimeUnit.SECONDS)));
		}
		while (!isFileDue());
		this.workload.pollErrors();
		Progress before = progress();
		long minEndNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(MIN_TURN_SECONDS);
		Future<?> end = when(() -> {
			Progress now = progress();
			return System.nanoTime() - minEndNanos > 0 && !now.file().equals(before.file())
					&& (this.system.equals(ShopRows.REFERENCE) || now.isCollectedSince(before));
		});
		Future<Long> longestSyncNanos = SyncProbe.runUntil(end, directory);
		Histogram micros = this.workload.runPaced(end);
		end.get();
		Series series = new Series(NAME, this.system, 0);
		results.add(series, turn, Metric.P50, micros.getValueAtPercentile(50));
		results.add(series, turn, Metric.P99, micros.getValueAtPercentile(99));
		results.add(series, turn, Metric.P999, micros.getValueAtPercentile(99.9));
		results.add(series, turn, Metric.LONGEST, micros.getMaxValue() / MICROS_PER_MILLI);
		results.add(series, turn, Metric.LONGEST_SYNC, longestSyncNanos.get() / NANOS_PER_MILLI);
		results.add(series, turn, Metric.ERRORS, this.workload.pollErrors());
		results.add(series, turn, Metric.VIEW_CHANGES, progress().view() - before.view());
		System.out.printf("  turn %d, %s: %,d calls, p99.9 %,d us%n", turn, this.system, micros.getTotalCount(),
				micros.getValueAtPercentile(99.9));
	}

	private void takeSaturatedTurn(int turn, Results results) throws InterruptedException {
		long before = this.workload.updates();
		this.workload.updateFast(SATURATED_TURN);
		results.add(new Series(NAME, this.system, 0), turn, Metric.THROUGHPUT,
				(double) (this.workload.updates() - before) / SATURATED_TURN.toSeconds());
		if (this.workload.pollErrors() > 0) {
			throw new IllegalStateException("Calls to '" + this.system + "' failed at saturation");
		}
		this.cluster.awaitIdle();
	}

	private void skipUpdates() throws IOException, InterruptedException {
		while (!isFileDue()) {
			for (int batch = 0; batch < BATCHES_PER_POLL; batch++) {
				this.workload.updateBatch();
			}
		}
	}

	private boolean isFileDue() throws IOException, InterruptedException {
		progress();
		return this.workload.updates() - this.updatesAtLatestFile >= SKIPPED_UPDATES_PER_RECORD * this.records;
	}

	/** Poll a condition on another thread. */
	private Future<?> when(Callable<Boolean> condition) {
		FutureTask<?> polling = new FutureTask<>(() -> {
			for (int millis = 0; !condition.call(); millis += POLL_MILLIS) {
				if (millis > TimeUnit.SECONDS.toMillis(MAX_WAIT_SECONDS)) {
					throw new IllegalStateException("'" + this.system + "' wrote no file, or collected no old garbage");
				}
				this.cluster.checkAlive();
				Thread.sleep(POLL_MILLIS);
			}
			return null;
		});
		new Thread(polling, "progress").start();
		return polling;
	}

	/** Ask all instances, and notice a new file at the first. */
	private Progress progress() throws IOException, InterruptedException {
		List<String[]> answers = new ArrayList<>();
		for (int id = 0; id < Settings.REPLICAS; id++) {
			answers.add(this.cluster.endpoint(id).getText("/api/progress").split(" "));
		}
		String file = answers.get(0)[0];
		if (!file.equals(this.latestFile)) {
			this.latestFile = file;
			this.updatesAtLatestFile = this.workload.updates();
		}
		return new Progress(file, Long.parseLong(answers.get(0)[1]), answers.stream().map((it) -> it[2]).toList());
	}

	/**
	 * What the instances have done so far.
	 *
	 * @param collections for each instance, a text that changes when it collects its old
	 * generation
	 */
	private record Progress(String file, long view, List<String> collections) {

		boolean isCollectedSince(Progress before) {
			return Collections.disjoint(this.collections, before.collections);
		}

	}

}
