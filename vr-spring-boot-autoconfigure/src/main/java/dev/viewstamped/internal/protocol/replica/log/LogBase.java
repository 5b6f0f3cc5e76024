package dev.viewstamped.internal.protocol.replica.log;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.History;

/**
 * The point up to which a log was truncated: the viewstamp and timestamp of the last
 * discarded entry, and the view history up to it.
 *
 * @param viewstamp identity of the last one
 * @param timestampNanos its replicated time
 * @param history the viewstamps of them, not from the first one on if there were many
 * views
 */
public record LogBase(Viewstamp viewstamp, long timestampNanos, History history) {

	static final LogBase ZERO = new LogBase(Viewstamp.ZERO, 0, History.EMPTY);

	/**
	 * How many views a base may tell of. What is before them is committed.
	 */
	public static final int MAX_RUNS = 1024;

	public LogBase {
		if (!history.contains(viewstamp) || history.opNumber() != viewstamp.opNumber()) {
			throw new IllegalArgumentException("The history " + history + " does not end with " + viewstamp);
		}
	}

	public long opNumber() {
		return this.viewstamp.opNumber();
	}

}
