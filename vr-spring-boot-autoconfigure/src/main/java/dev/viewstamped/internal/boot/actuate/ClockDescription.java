package dev.viewstamped.internal.boot.actuate;

import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.ClockReport.MemberClock;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.status.TimeWarnings;
import org.jspecify.annotations.Nullable;

/**
 * Renders the clocks of a group as JSON for the Actuator endpoint.
 */
final class ClockDescription {

	private static final double RATE_PRECISION = 10_000;

	private ClockDescription() {
	}

	/**
	 * Describe the group's time and the replica's own clock.
	 * @return the description, or {@code null} if the replica has not started
	 */
	static @Nullable JsonObject own(ReplicaReport replica) {
		ClockReport clocks = replica.statistics().clock();
		MemberClock own = clocks.of(replica.memberId());
		return (own != null)
				? describe(own, new JsonObject().with("agreed", clocks.isAgreed())
					.with("errorMillis", clocks.isAgreed() ? NodeDescription.millis(clocks.errorNanos()) : null)
					.with("stepMillis", (clocks.stepNanos() != 0) ? NodeDescription.millis(clocks.stepNanos()) : null)
					.with("timeAheadMillis",
							(TimeWarnings.ahead(clocks) != null) ? NodeDescription.millis(clocks.aheadNanos()) : null))
				: null;
	}

	/**
	 * Describe the clock of another replica.
	 * @return the description, or {@code null} if that replica is not a member
	 */
	static @Nullable JsonObject peer(ReplicaReport replica, int memberId) {
		MemberClock clock = replica.statistics().clock().of(memberId);
		return (clock != null) ? describe(clock, new JsonObject()).with("countsForLeases", clock.countsForLeases())
				: null;
	}

	private static JsonObject describe(MemberClock clock, JsonObject target) {
		double rate = clock.rate();
		return target.with("offsetMillis", clock.offsetNanos(), NodeDescription::millis)
			.with("rate", Double.isFinite(rate) ? Math.round(rate * RATE_PRECISION) / RATE_PRECISION : null)
			.with("wrong", (clock.isWrong() || clock.offsetNanos() != null) ? clock.isWrong() : null);
	}

}
