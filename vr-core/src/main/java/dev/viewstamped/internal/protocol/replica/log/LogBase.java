package dev.viewstamped.internal.protocol.replica.log;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.History;

/**
 * The point up to which a log was truncated.
 *
 * @param viewstamp the viewstamp of the last discarded entry
 * @param timestampNanos the replicated time of that entry
 * @param history which view added which of the discarded entries. The oldest views are
 * omitted if there were many
 */
public record LogBase(Viewstamp viewstamp, long timestampNanos, History history) {

	static final LogBase ZERO = new LogBase(Viewstamp.ZERO, 0, History.EMPTY);

	/**
	 * The maximum number of views for which the op-number ranges of truncated entries are
	 * remembered.
	 */
	public static final int MAX_RUNS = 1024;

	/** The maximum number of epochs whose truncated entries' views are remembered. */
	private static final int MAX_EPOCHS = 8;

	public LogBase {
		if (!history.contains(viewstamp) || history.opNumber() != viewstamp.opNumber()) {
			throw new IllegalArgumentException("The history " + history + " does not end with " + viewstamp);
		}
	}

	/**
	 * Trim a log's history (which view added which op-numbers) to the latest views and
	 * epochs, to bound what is remembered about truncated entries.
	 */
	public static History recent(History history) {
		long epoch = history.viewstamp(history.opNumber()).epoch();
		long runs = history.runs().stream().filter((run) -> run.epoch() > epoch - MAX_EPOCHS).count();
		return history.latest((int) Math.min(runs, MAX_RUNS));
	}

	public long opNumber() {
		return this.viewstamp.opNumber();
	}

}
