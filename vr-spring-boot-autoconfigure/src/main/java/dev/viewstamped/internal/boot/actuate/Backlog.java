package dev.viewstamped.internal.boot.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

import dev.viewstamped.internal.feature.event.OutboxOperations.CountEvents;
import dev.viewstamped.internal.feature.event.OutboxOperations.EventCounts;
import dev.viewstamped.internal.feature.timer.TimerOperations.CountTimers;
import dev.viewstamped.internal.feature.timer.TimerOperations.TimerCounts;
import dev.viewstamped.internal.group.ReplicaGroup;
import org.jspecify.annotations.Nullable;

/**
 * Reports the pending and parked timers and outbox events in the local replica's state,
 * for meters and health checks.
 */
public final class Backlog {

	/** How late a timer or an event must be to cause a warning in the health details. */
	private static final Duration WARNING_DELAY = Duration.ofMinutes(1);

	private final ReplicaGroup group;

	private final SampledQuery<TimerCounts> timers;

	private final SampledQuery<List<EventCounts>> events;

	public Backlog(ReplicaGroup group) {
		this.group = group;
		this.timers = new SampledQuery<>(group, new CountTimers());
		this.events = new SampledQuery<>(group, new CountEvents());
	}

	/**
	 * Return a statistic of the timers, or {@code NaN} if it is unknown.
	 */
	public double timers(ToDoubleFunction<TimerCounts> figure) {
		TimerCounts counts = this.timers.get();
		return (counts != null) ? figure.applyAsDouble(counts) : Double.NaN;
	}

	/**
	 * Return a statistic of a listener's outbox events, or {@code NaN} if it is unknown.
	 */
	public double events(String listener, ToDoubleFunction<EventCounts> figure) {
		List<EventCounts> all = this.events.get();
		if (all == null) {
			return Double.NaN;
		}
		return all.stream().filter((counts) -> counts.listener().equals(listener)).mapToDouble(figure).sum();
	}

	/**
	 * Return how long ago a moment was by the group's clock.
	 * @return the duration, which is zero if the moment is in the future or {@code null}
	 */
	public Duration since(@Nullable Instant moment) {
		Instant now = Instant.ofEpochSecond(0, this.group.groupTimeNanos());
		return (moment != null && moment.isBefore(now)) ? Duration.between(moment, now) : Duration.ZERO;
	}

	/** Describe the timers that are late or parked. */
	Stream<String> timerWarnings() {
		return Stream.ofNullable(this.timers.get()).flatMap(this::warnings);
	}

	/** Describe the events that are delayed or parked. */
	Stream<String> outboxWarnings() {
		return Stream.ofNullable(this.events.get()).flatMap(List::stream).flatMap(this::warnings);
	}

	private Stream<String> warnings(TimerCounts counts) {
		Stream.Builder<String> warnings = Stream.builder();
		Duration lateness = since(counts.nextDue());
		if (lateness.compareTo(WARNING_DELAY) >= 0) {
			warnings.add("A timer has been due for %s s".formatted(lateness.toSeconds()));
		}
		if (counts.parked() > 0) {
			warnings.add("Parked timers: " + counts.parked());
		}
		return warnings.build();
	}

	private Stream<String> warnings(EventCounts counts) {
		Stream.Builder<String> warnings = Stream.builder();
		if (counts.attempts() > 0 || since(counts.oldest()).compareTo(WARNING_DELAY) >= 0) {
			warnings.add("Delivery to '%s' is delayed (pending events: %s, failed attempts of the first: %s)"
				.formatted(counts.listener(), counts.pending(), counts.attempts()));
		}
		if (counts.parked() > 0) {
			warnings.add("Parked events for '%s': %s".formatted(counts.listener(), counts.parked()));
		}
		return warnings.build();
	}

}
