package dev.viewstamped.internal.status;

import java.time.Duration;

import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import org.jspecify.annotations.Nullable;

/**
 * Explains why the group's time is far from the clocks, for the log and for health.
 */
public final class TimeWarnings {

	/** Warn if the group's time is this far ahead. */
	private static final Duration FAR_AHEAD = Duration.ofMinutes(1);

	private TimeWarnings() {
	}

	/**
	 * Return a warning if the members' wall clocks have jumped and the replicated time
	 * has not followed them yet, or else {@code null}.
	 */
	public static @Nullable String step(ClockReport clocks) {
		return (clocks.stepNanos() == 0) ? null
				: ("The clocks have stepped %s by %s. The group's time follows only once a majority has agreed on the "
						+ "new time for %s minutes. If that time is wrong, correct the clocks now")
					.formatted((clocks.stepNanos() > 0) ? "forward" : "back", describe(clocks.stepNanos()),
							Duration.ofNanos(ClockReport.STEP_DELAY_NANOS).toMinutes());
	}

	/**
	 * Describe how far the group's time is ahead of the clocks, if it is far.
	 */
	public static @Nullable String ahead(ClockReport clocks) {
		return (clocks.aheadNanos() <= FAR_AHEAD.toNanos()) ? null
				: ("The group's time is %s ahead of the clocks, and advances at half speed until they catch up. If the "
						+ "clocks are wrong, correct them. Otherwise wait, or restore a backup with vr.restore.reset-time=true")
					.formatted(describe(clocks.aheadNanos()));
	}

	private static String describe(long nanos) {
		Duration duration = Duration.ofNanos(nanos).abs().plusSeconds(30);
		return (duration.toHours() >= 48) ? duration.toDays() + " days"
				: (duration.toHours() >= 2) ? duration.toHours() + " hours" : duration.toMinutes() + " min";
	}

}
