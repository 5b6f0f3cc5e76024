package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.benchmark.Settings;

/**
 * Measures what shops cost to keep running after their load, all at the same time. The
 * figures include a system's server, and leave out the load generator.
 */
final class ShopFootprint {

	static final String NAME = "jobs-footprint";

	private static final int SETTLING_SECONDS = 20;

	private static final int MAX_SETTLING_PERIODS = 15;

	/**
	 * The CPU time of all compilers within one settling period, below which they are
	 * quiet.
	 */
	private static final long QUIET_NANOS = 100_000_000;

	private static final int TURNS = 5;

	private static final int SECONDS = 20;

	private static final double BYTES_PER_MB = 1 << 20;

	private ShopFootprint() {
	}

	/** Measure the clusters, each of which is named by one of its rows. */
	static void measure(Map<Cluster, Row> clusters, Results results) throws IOException, InterruptedException {
		awaitCompilers(clusters.keySet().stream().flatMap((cluster) -> cluster.replicaPids().stream()).toList());
		for (int turn = 1; turn <= TURNS; turn++) {
			measureIdle(clusters, turn, results);
		}
		// A full collection changes the other figures, so it comes last
		for (Cluster cluster : clusters.keySet()) {
			results.add(series(clusters.get(cluster)), 1, Metric.LIVE_HEAP,
					liveBytes(cluster) / BYTES_PER_MB / Settings.REPLICAS);
		}
	}

	private static void measureIdle(Map<Cluster, Row> clusters, int turn, Results results)
			throws IOException, InterruptedException {
		Map<Cluster, IdleCost.Meter> meters = new LinkedHashMap<>();
		for (Cluster cluster : clusters.keySet()) {
			meters.put(cluster, IdleCost.Meter.start(cluster));
		}
		TimeUnit.SECONDS.sleep(SECONDS);
		for (Cluster cluster : clusters.keySet()) {
			IdleCost cost = meters.get(cluster).read();
			Series series = series(clusters.get(cluster));
			results.add(series, turn, Metric.SYSTEM_MILLICORES, cost.millicores() * Settings.REPLICAS);
			results.add(series, turn, Metric.SYSTEM_WAKE_UPS, cost.wakeUps() * Settings.REPLICAS);
			results.add(series, turn, Metric.RESIDENT, residentBytes(cluster.replicaPids()) / BYTES_PER_MB);
		}
	}

	/** Wait until the compilers have worked off the tasks that the load has left them. */
	private static void awaitCompilers(List<Long> pids) throws IOException, InterruptedException {
		ThreadCounter compilers = ThreadCounter.compilerNanos(pids);
		for (int i = 0; i < MAX_SETTLING_PERIODS; i++) {
			TimeUnit.SECONDS.sleep(SETTLING_SECONDS);
			if (compilers.increase() < QUIET_NANOS) {
				return;
			}
		}
		System.out.println("The compilers are still busy, so the idle CPU is too high");
	}

	private static Series series(Row row) {
		return new Series(NAME, row.name(), 0);
	}

	private static long residentBytes(List<Long> pids) throws IOException {
		long bytes = 0;
		for (long pid : pids) {
			bytes += Files.readAllLines(Path.of("/proc/" + pid + "/status"))
				.stream()
				.filter((line) -> line.startsWith("VmRSS:"))
				.mapToLong((line) -> 1024 * lastNumber(line))
				.sum();
		}
		return bytes;
	}

	private static long liveBytes(Cluster cluster) throws IOException {
		long bytes = 0;
		for (int id = 0; id < Settings.REPLICAS; id++) {
			Process histogram = new ProcessBuilder(Jvm.tool("jcmd"), Long.toString(cluster.replica(id).pid()),
					"GC.class_histogram")
				.start();
			bytes += lastNumber(new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines()
				.filter((line) -> line.startsWith("Total"))
				.findFirst()
				.orElseThrow());
		}
		return bytes;
	}

	private static long lastNumber(String line) {
		return Long.parseLong(line.replaceAll(".*\\s(\\d+)\\D*", "$1"));
	}

}
