package dev.viewstamped.internal.status;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import dev.viewstamped.internal.protocol.replica.clock.RateMeter;
import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.ClockReport.MemberClock;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Logs warnings about clocks: a member's clock has the wrong time or rate, no majority of
 * the members' clocks agrees, or the replicated time is far from those clocks. Each
 * problem is logged once when it starts, and once when it ends.
 */
final class ClockWatch {

	private static final String FIX = "Correct the clock and check the time synchronization service on that machine";

	private final Log log;

	private final long graceNanos;

	private final Map<Integer, Problem> offsets = new HashMap<>();

	private final Set<Integer> drifting = new HashSet<>();

	private final Problem disagreement = new Problem();

	private final Problem step = new Problem();

	private final Problem ahead = new Problem();

	/**
	 * Create a watch.
	 * @param graceNanos how long a wrong time must last before it is logged, because the
	 * readings are briefly outdated after a machine was suspended
	 */
	ClockWatch(Log log, long graceNanos) {
		this.log = log;
		this.graceNanos = graceNanos;
	}

	/**
	 * Log what has changed since the previous report.
	 * @param node the name of the replica
	 * @param serving whether the replica can serve. If not, disagreement is not logged
	 * @param now the monotonic time
	 */
	void accept(String node, ClockReport clocks, boolean serving, long now) {
		this.offsets.keySet().removeIf((memberId) -> clocks.of(memberId) == null);
		this.drifting.removeIf((memberId) -> clocks.of(memberId) == null);
		for (MemberClock clock : clocks.members()) {
			watchOffset(node, clock, now);
			watchRate(node, clock);
		}
		watchAgreement(node, clocks, serving, now);
		watchTime(node, this.step, TimeWarnings.step(clocks), "No step of the clocks is held back any more", now);
		watchTime(node, this.ahead, TimeWarnings.ahead(clocks), "The group's time is no longer far ahead of the clocks",
				now);
	}

	private void watchTime(String node, Problem problem, @Nullable String warning, String resolution, long now) {
		if (warning == null && problem.end()) {
			this.log.info(node + ": " + resolution);
		}
		if (problem.isDue(warning != null, now)) {
			this.log.warn(node + ": " + warning);
		}
	}

	private void watchOffset(String node, MemberClock clock, long now) {
		long aheadNanos = clock.aheadNanos();
		Problem problem = this.offsets.computeIfAbsent(clock.memberId(), (_) -> new Problem());
		if (aheadNanos == 0 && problem.end()) {
			this.log.info(subject(node, clock) + " is back in sync");
		}
		if (problem.isDue(aheadNanos != 0, now)) {
			this.log.warn(subject(node, clock) + " is " + Duration.ofNanos(Math.abs(aheadNanos)).toSeconds() + " s "
					+ ((aheadNanos > 0) ? "ahead of" : "behind") + " the quorum's time, which commands use. " + FIX);
		}
	}

	private void watchRate(String node, MemberClock clock) {
		double deviation = Math.abs(clock.rate() - 1);
		if (clock.wrongRate()) {
			if (this.drifting.add(clock.memberId())) {
				this.log.warn(subject(node, clock) + " runs " + Math.round(100 * deviation) + " % "
						+ ((clock.rate() > 1) ? "faster" : "slower") + " than the clocks of a majority. "
						+ "The member does not count towards read leases, and locks may expire later. " + FIX);
			}
		}
		// Clear the drift warning only at half the tolerance, so that a clock rate that
		// hovers around the tolerance does not flood the log
		else if (deviation < RateMeter.TOLERANCE / 2 && this.drifting.remove(clock.memberId())) {
			this.log.info(subject(node, clock) + " runs at the right rate again");
		}
	}

	private void watchAgreement(String node, ClockReport clocks, boolean serving, long now) {
		if (clocks.isAgreed() && this.disagreement.end()) {
			this.log.info(node + ": A majority of the clocks agrees on the time again");
		}
		if (this.disagreement.isDue(serving && !clocks.isAgreed(), now)) {
			long unread = clocks.members().stream().filter((clock) -> clock.offsetNanos() == null).count();
			this.log.warn(node + ": No majority of the clocks agrees on the time. The group continues to serve, "
					+ "but the error of its time is unknown. "
					+ ((2 * unread >= clocks.members().size())
							? "Too few members respond for their clocks to be compared"
							: "Compare the clocks in /actuator/vr"));
		}
	}

	private static String subject(String node, MemberClock clock) {
		return node + ": The clock of member " + clock.memberId();
	}

	/**
	 * A problem that is logged once it has lasted for the grace period.
	 */
	private final class Problem {

		private boolean present;

		private long sinceNanos;

		private boolean logged;

		/**
		 * Record whether the problem is present, and return whether to log it now.
		 */
		boolean isDue(boolean isPresent, long now) {
			if (!this.present) {
				this.sinceNanos = now;
			}
			this.present = isPresent;
			boolean due = isPresent && !this.logged && now - this.sinceNanos >= ClockWatch.this.graceNanos;
			this.logged |= due;
			return due;
		}

		/**
		 * Record that the problem has ended, and return whether it had been logged.
		 */
		boolean end() {
			boolean wasLogged = this.logged;
			this.logged = false;
			return wasLogged;
		}

	}

}
