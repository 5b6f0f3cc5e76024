package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.util.List;

import dev.viewstamped.benchmark.Settings;

/**
 * Measures how many calls of a slow handler succeed as the offered load grows.
 */
final class Overload {

	static final String NAME = "overload";

	static final int HANDLER_MILLIS = 50;

	static final int CAPACITY = 1000 / HANDLER_MILLIS;

	private static final List<String> LOADS = List.of("0.5", "1", "1.5", "2", "5", "10");

	/** At 1.5 times the capacity, the queue takes ten seconds to reach the timeout. */
	private static final int SECONDS = 24;

	private static final int MEASURED_SECONDS = 10;

	private Overload() {
	}

	static void measure(Options options, Results results) throws IOException, InterruptedException {
		try (Cluster cluster = new Cluster(new Rows().get("client"), options)) {
			Endpoint backup = cluster
				.endpoint((cluster.findPrimary() == cluster.replica(0)) ? Settings.REPLICAS - 1 : 0);
			for (String load : LOADS) {
				long calls = Math.round(Double.parseDouble(load) * CAPACITY * SECONDS);
				String[] counts = backup
					.postForText("/slow?millis=%d&calls=%d&seconds=%d&measuredSeconds=%d".formatted(HANDLER_MILLIS,
							calls, SECONDS, MEASURED_SECONDS))
					.split(" ");
				Series series = new Series(NAME, load + " times the capacity", 0);
				results.add(series, 1, Metric.THROUGHPUT, Double.parseDouble(counts[0]) / MEASURED_SECONDS);
				results.add(series, 1, Metric.UNKNOWN, 100 * Double.parseDouble(counts[1]) / calls);
				results.add(series, 1, Metric.WRONG, Double.parseDouble(counts[2]));
			}
		}
	}

}
