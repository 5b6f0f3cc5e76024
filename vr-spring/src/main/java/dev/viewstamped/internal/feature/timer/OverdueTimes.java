package dev.viewstamped.internal.feature.timer;

import java.time.Duration;
import java.time.Instant;

import dev.viewstamped.internal.handler.execution.CallContext;
import org.jspecify.annotations.Nullable;

/**
 * Says when a timer for a past time is due. It keeps that time, so that a series catches
 * up in order, unless the series would never let other timers run.
 */
final class OverdueTimes {

	/** A series that needs more runs to catch up loses its place. */
	private static final long MAX_RUNS = 1_000_000;

	/** Of the latest timer that an overdue one has scheduled after itself. */
	private volatile @Nullable Lag lag;

	Instant dueTime(Instant when, CallContext context) {
		Instant now = context.time();
		Instant due = when.isBefore(Instant.EPOCH) ? Instant.EPOCH : when;
		if (!context.isScheduled()) {
			return due;
		}
		Instant running = TimerQueue.due(context.uniqueId());
		if (!due.isAfter(running)) {
			// The distance doubles with each run of a series that does not advance
			Instant mirrored = running.plus(Duration.between(due, running)).plusNanos(1);
			return mirrored.isBefore(now) ? mirrored : now;
		}
		Lag previous = this.lag;
		Duration behind = Duration.between(due, now);
		this.lag = new Lag(now, behind);
		if (previous != null && now.isAfter(previous.time()) && behind.equals(previous.behind())) {
			// A series that keeps its distance from the clock never catches up
			return now;
		}
		// A series with steps that are too small falls behind itself in its next run
		Instant earliest = running.plus(Duration.between(running, now).dividedBy(MAX_RUNS));
		return due.isAfter(earliest) ? due : earliest;
	}

	private record Lag(Instant time, Duration behind) {
	}

}
