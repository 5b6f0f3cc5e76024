package dev.viewstamped.internal.protocol.model;

import dev.viewstamped.Viewstamp;

/**
 * What a group has inherited from its predecessor in a forced recovery.
 *
 * @param position how recent the survivor's log was
 * @param complete whether that log is known to have every acknowledged command
 * @param outOfContactNanos how long the old group may have kept running without the
 * survivor, or 0 if the log is complete
 * @param sessionsEnded whether HTTP sessions and login tokens were removed, because they
 * may have been revoked in that time
 * @param takeover reserved in protocol 1 and format 1 for the removed arbiter. It is
 * {@code false} in every new succession, and otherwise only passed on
 */
public record Succession(Viewstamp position, boolean complete, long outOfContactNanos, boolean sessionsEnded,
		boolean takeover) {

	public Succession(Viewstamp position, boolean complete, long outOfContactNanos, boolean sessionsEnded) {
		this(position, complete, outOfContactNanos, sessionsEnded, false);
	}

}
