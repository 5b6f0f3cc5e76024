package dev.viewstamped.simulator.check;

import dev.viewstamped.Viewstamp;

/**
 * A command that a state machine applied.
 *
 * @param viewstamp the viewstamp of the log entry
 * @param timestampNanos the replicated time of the entry
 * @param command the command
 * @param result the result that the state machine returned
 */
public record Applied(Viewstamp viewstamp, long timestampNanos, String command, String result) {

	public long opNumber() {
		return this.viewstamp.opNumber();
	}

}
