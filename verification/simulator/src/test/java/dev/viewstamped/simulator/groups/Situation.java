package dev.viewstamped.simulator.groups;

import java.util.Locale;

/**
 * What the random runs must reach often enough for their success to mean something.
 */
enum Situation {

	SUCCESSFUL_CALL, FAILED_CALL, UNKNOWN_OUTCOME, SCAN, FETCH, FAILED_FETCH, DECISION, RESOLVE, REPEATED_COMMIT,
	SHARED_LOCK, DEFERRED_REQUEST, TIMER_RUN, TIMER_CANCELLED, TIMER_CANCELLED_TOO_LATE, PARTITION_MOVED, GROUP_RETIRED,
	VALID_CUT, FAILED_CUT, ABANDONED_PAUSE, RESTORED_CUT, LOST_GROUP, CRASH, PAUSE, CUT_BETWEEN_GROUPS, IDLE_GROUP;

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT).replace('_', ' ');
	}

}
