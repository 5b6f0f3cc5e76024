package dev.viewstamped.internal.protocol.state;

/**
 * The shares of the quota that the library's features may use, so that none of them can
 * crowd out the application.
 *
 * @param sessionsPercent the share for HTTP sessions
 * @param outboxPercent the share for the outbox
 * @param timersPercent the share for timers
 */
public record StateShares(int sessionsPercent, int outboxPercent, int timersPercent) {

	/** Leaves at least half of the quota to the application. */
	public static final StateShares DEFAULT = new StateShares(25, 10, 15);

	int percent(StateArea area) {
		return switch (area) {
			case SESSIONS -> this.sessionsPercent;
			case OUTBOX -> this.outboxPercent;
			case TIMERS -> this.timersPercent;
			case APPLICATION, LOCKS -> 100;
		};
	}

}
