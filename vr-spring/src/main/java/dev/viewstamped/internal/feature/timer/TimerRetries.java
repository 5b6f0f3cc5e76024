package dev.viewstamped.internal.feature.timer;

import java.time.Duration;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.internal.handler.Handler;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.format.datetime.standard.DurationFormatterUtils;

/**
 * How often a handler is attempted when a timer runs it.
 *
 * @param attempts the maximum number of attempts
 * @param backoff the delay before the first retry
 */
record TimerRetries(int attempts, Duration backoff) {

	/**
	 * The attempts that may time out, besides those of the handler's annotation. They
	 * span five minutes, so that a passing stall parks no timer.
	 */
	static final TimerRetries AFTER_TIMEOUTS = new TimerRetries(7, Duration.ofSeconds(5));

	private static final TimerRetries NONE = new TimerRetries(1, Duration.ZERO);

	private static final Duration MIN_BACKOFF = Duration.ofMillis(1);

	private static final Duration MAX_BACKOFF = Duration.ofDays(365);

	private static final Duration DOUBLING_LIMIT = Duration.ofHours(1);

	/**
	 * Read the settings from a handler's annotation.
	 * @throws StartupException if they are invalid
	 */
	static TimerRetries of(Handler handler) {
		ReplicatedCommand annotation = AnnotatedElementUtils.findMergedAnnotation(handler.signature().method(),
				ReplicatedCommand.class);
		if (annotation == null) {
			return NONE;
		}
		if (annotation.timerAttempts() < 1) {
			throw handler.invalid("its 'timerAttempts' is " + annotation.timerAttempts(),
					"Use 1 for no retries, or a larger number");
		}
		if (annotation.timerAttempts() > 1 && handler.type().isArguments()) {
			throw handler.invalid("it has 'timerAttempts', but only a Command object can be scheduled as a timer",
					"Make the method take a record that implements Command, or remove 'timerAttempts'");
		}
		Duration backoff = parse(annotation.timerBackoff());
		if (backoff == null || backoff.compareTo(MIN_BACKOFF) < 0 || backoff.compareTo(MAX_BACKOFF) > 0) {
			throw handler.invalid("its 'timerBackoff' is '%s'".formatted(annotation.timerBackoff()),
					"Use a duration between '1ms' and '365d', such as '30s'");
		}
		return new TimerRetries(annotation.timerAttempts(), backoff);
	}

	private static @Nullable Duration parse(String duration) {
		try {
			return DurationFormatterUtils.detectAndParse(duration);
		}
		catch (IllegalArgumentException _) {
			return null;
		}
	}

	/**
	 * Return the delay before the next attempt.
	 * @param failures the number of attempts that have failed, at least 1
	 */
	Duration delayAfter(int failures) {
		if (this.backoff.compareTo(DOUBLING_LIMIT) >= 0) {
			return this.backoff;
		}
		Duration doubled = this.backoff.multipliedBy(1L << Math.min(failures - 1, Integer.SIZE));
		return (doubled.compareTo(DOUBLING_LIMIT) < 0) ? doubled : DOUBLING_LIMIT;
	}

}
