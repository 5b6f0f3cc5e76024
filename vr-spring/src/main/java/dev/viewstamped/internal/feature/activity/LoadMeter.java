package dev.viewstamped.internal.feature.activity;

import java.util.Map;

import dev.viewstamped.internal.protocol.replica.port.QueueReport;

/**
 * Derives the load on the primary from the totals that grow between two samples.
 */
final class LoadMeter {

	private Map<String, Long> executedNanos = Map.of();

	private long refusals;

	/**
	 * Take a sample.
	 * @param totals how long each command has been executed so far, in nanoseconds
	 * @param elapsedNanos the time since the previous sample
	 */
	Activity.Load sample(QueueReport queue, Map<String, Long> totals, long elapsedNanos) {
		String busiest = null;
		long busiestNanos = 0;
		for (Map.Entry<String, Long> total : totals.entrySet()) {
			long nanos = total.getValue() - this.executedNanos.getOrDefault(total.getKey(), total.getValue());
			if (nanos > busiestNanos) {
				busiest = total.getKey();
				busiestNanos = nanos;
			}
		}
		// A new incarnation counts from 0
		long refused = Math.max(0, queue.refusals() - this.refusals);
		this.executedNanos = totals;
		this.refusals = queue.refusals();
		return new Activity.Load(queue.delayNanos(), refused, busiest,
				Math.min(1, (double) busiestNanos / Math.max(1, elapsedNanos)));
	}

}
