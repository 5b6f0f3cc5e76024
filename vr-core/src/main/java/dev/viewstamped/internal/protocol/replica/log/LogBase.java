package dev.viewstamped.internal.protocol.replica.log;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.History;

/**
 * The point up to which a log was truncated.
 *
 * @param viewstamp the viewstamp of the last discarded entry
 * @param timestampNanos the replicated time of that entry
 * @param history the history of the discarded entries, which omits the oldest ones if
 * there were many views
 */
public record LogBase(Viewstamp viewstamp, long timestampNanos, History history) {

	static final LogBase ZERO = new LogBase(Viewstamp.ZERO, 0, History.EMPTY);

	/**
	 * The maximum number of views in the history of a base. All earlier entries are
	 * committed.
	 */
	public static final int MAX_RUNS = 1024;

	/** The most epochs in the history of a base, in case the members change often. */
	private static final int MAX_EPOCHS = 8;

	public LogBase {
		if (!history.contains(viewstamp) || history.opNumber() != viewstamp.opNumber()) {
			throw new IllegalArgumentException("The history " + history + " does not end with " + viewstamp);
		}
	}

	/**
	 * Return the part of a history that is kept once its entries are discarded.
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
