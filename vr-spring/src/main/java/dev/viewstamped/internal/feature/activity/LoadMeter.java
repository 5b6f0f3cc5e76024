package dev.viewstamped.internal.feature.activity;

import java.util.LinkedHashMap;
import java.util.Map;

import dev.viewstamped.internal.protocol.replica.report.QueueReport;

/**
 * Derives the load on the primary from the increase of counters between two samples.
 */
final class LoadMeter {

	private static final int MAX_COMMANDS = 5;

	private Map<String, Long> executedNanos = Map.of();

	private long refusals;

	/**
	 * Take a sample.
	 * @param totals how long each command has been executed so far, in nanoseconds
	 * @param elapsedNanos the time since the previous sample
	 */
	Activity.Load sample(QueueReport queue, Map<String, Long> totals, long elapsedNanos) {
		Map<String, Double> shares = new LinkedHashMap<>();
		totals.entrySet()
			.stream()
			.map((total) -> Map.entry(total.getKey(),
					total.getValue() - this.executedNanos.getOrDefault(total.getKey(), total.getValue())))
			.filter((time) -> time.getValue() > 0)
			.sorted(Map.Entry.<String, Long>comparingByValue().reversed())
			.limit(MAX_COMMANDS)
			.forEach((time) -> shares.put(time.getKey(), (double) time.getValue() / Math.max(1, elapsedNanos)));
		// The counter restarts at 0 when the replica restarts
		long refused = Math.max(0, queue.refusals() - this.refusals);
		this.executedNanos = totals;
		this.refusals = queue.refusals();
		return new Activity.Load(queue.delayNanos(), refused, shares);
	}

}
