package dev.viewstamped.simulator.search;

/**
 * The bounds of a search. Message loss and duplication need no bound, because a message
 * stays in flight forever and can be delivered any number of times, or never.
 *
 * @param members the group size
 * @param requests the number of distinct client commands
 * @param submissions the total number of times that the client submits a command
 * @param anywhere whether the client may submit to any member, rather than only to a
 * primary
 * @param restarts the number of process restarts
 * @param heartbeats how many times a clock advances by two heartbeat intervals, which
 * triggers the frequent retransmissions
 * @param timeouts how many times a clock advances past all timeouts
 * @param together whether the clocks of all members advance together, rather than
 * independently
 * @param lastView the highest view to explore; worlds in which a replica has entered a
 * later view are skipped
 * @param identities the maximum number of random IDs (request nonces, response tokens and
 * group IDs) per process; worlds with more are skipped
 * @param worlds the number of worlds after which the search stops
 */
record Bounds(int members, int requests, int submissions, boolean anywhere, int restarts, int heartbeats, int timeouts,
		boolean together, long lastView, int identities, int worlds) {

	/**
	 * Return bounds that allow only message deliveries, in view 0 of a group of three.
	 * @param worlds the number of worlds after which the search stops
	 */
	static Bounds of(int worlds) {
		return new Bounds(3, 0, 0, false, 0, 0, 0, false, 0, Integer.MAX_VALUE, worlds);
	}

	Bounds members(int count) {
		return new Bounds(count, this.requests, this.submissions, this.anywhere, this.restarts, this.heartbeats,
				this.timeouts, this.together, this.lastView, this.identities, this.worlds);
	}

	Bounds requests(int count, int submitted) {
		return new Bounds(this.members, count, submitted, this.anywhere, this.restarts, this.heartbeats, this.timeouts,
				this.together, this.lastView, this.identities, this.worlds);
	}

	Bounds submittedAnywhere() {
		return new Bounds(this.members, this.requests, this.submissions, true, this.restarts, this.heartbeats,
				this.timeouts, this.together, this.lastView, this.identities, this.worlds);
	}

	Bounds restarts(int count) {
		return new Bounds(this.members, this.requests, this.submissions, this.anywhere, count, this.heartbeats,
				this.timeouts, this.together, this.lastView, this.identities, this.worlds);
	}

	Bounds clocks(int heartbeatCount, int timeoutCount) {
		return new Bounds(this.members, this.requests, this.submissions, this.anywhere, this.restarts, heartbeatCount,
				timeoutCount, false, this.lastView, this.identities, this.worlds);
	}

	Bounds commonClock(int heartbeatCount, int timeoutCount) {
		return new Bounds(this.members, this.requests, this.submissions, this.anywhere, this.restarts, heartbeatCount,
				timeoutCount, true, this.lastView, this.identities, this.worlds);
	}

	Bounds lastView(long view) {
		return new Bounds(this.members, this.requests, this.submissions, this.anywhere, this.restarts, this.heartbeats,
				this.timeouts, this.together, view, this.identities, this.worlds);
	}

	Bounds identities(int count) {
		return new Bounds(this.members, this.requests, this.submissions, this.anywhere, this.restarts, this.heartbeats,
				this.timeouts, this.together, this.lastView, count, this.worlds);
	}

	@Override
	public String toString() {
		return String.format(
				"members %d, requests %d, submissions %d%s, restarts %d, heartbeats %d, timeouts %d%s, last view %d%s, budget %d",
				this.members, this.requests, this.submissions, this.anywhere ? " anywhere" : "", this.restarts,
				this.heartbeats, this.timeouts, this.together ? " of all clocks" : "", this.lastView,
				(this.identities == Integer.MAX_VALUE) ? "" : ", identities " + this.identities, this.worlds);
	}

}
