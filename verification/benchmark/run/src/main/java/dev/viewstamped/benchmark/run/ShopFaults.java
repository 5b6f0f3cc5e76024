package dev.viewstamped.benchmark.run;

import java.util.function.Function;
import java.util.stream.IntStream;

import dev.viewstamped.benchmark.LoadResult;
import dev.viewstamped.benchmark.Settings;

/**
 * Pauses and then kills an instance of a warm shop, while clients change their sessions
 * at the other two. A lost change is a wrong answer.
 */
final class ShopFaults {

	static final String NAME = "jobs-faults";

	private static final int CLIENTS = 32;

	private static final int SECONDS_BEFORE_FAULT = 2;

	private static final int PAUSE_SECONDS = 20;

	private static final int RECOVERY_SECONDS = 6;

	private ShopFaults() {
	}

	/**
	 * Measure both faults. The cluster lacks an instance afterwards.
	 * @param rows returns the system's row for a job
	 */
	static void measure(Cluster cluster, Function<String, Row> rows, Results results) throws InterruptedException {
		Child victim = startLoad(cluster, rows, PAUSE_SECONDS);
		victim.freeze();
		Thread.sleep(1000L * PAUSE_SECONDS);
		victim.resume();
		add(rows.apply("paused"), cluster.awaitLoad(), results);
		cluster.awaitIdle();
		startLoad(cluster, rows, 0).kill();
		add(rows.apply("killed"), cluster.awaitLoad(), results);
	}

	private static Child startLoad(Cluster cluster, Function<String, Row> rows, int faultSeconds)
			throws InterruptedException {
		Child victim = cluster.findPrimary();
		int id = IntStream.range(0, Settings.REPLICAS)
			.filter((each) -> cluster.replica(each) == victim)
			.findFirst()
			.orElseThrow();
		cluster.use(rows.apply("change@" + id));
		cluster.startLoad(CLIENTS, 1, SECONDS_BEFORE_FAULT + faultSeconds + RECOVERY_SECONDS);
		Thread.sleep(1000L * SECONDS_BEFORE_FAULT);
		return victim;
	}

	private static void add(Row row, LoadResult result, Results results) {
		Series series = new Series(NAME, row.name(), CLIENTS);
		results.add(series, 1, Metric.LONGEST, result.micros(100) / 1000);
		results.add(series, 1, Metric.ERRORS, result.errors());
		results.add(series, 1, Metric.WRONG, result.violations() + (result.drained() ? 0 : 1));
	}

}
