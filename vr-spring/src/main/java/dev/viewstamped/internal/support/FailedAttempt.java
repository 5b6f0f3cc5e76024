package dev.viewstamped.internal.support;

import java.nio.charset.StandardCharsets;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * The latest failure of a timer or of an event's delivery, as stored in the replicated
 * state for operators.
 *
 * @param time the replicated time of the failure
 * @param code identifies the kind of failure
 * @param message the start of the failure's message, which may contain the application's
 * data, or {@code null} if it was withheld
 */
public record FailedAttempt(Instant time, String code, @Nullable String message) {

	private static final int MAX_MESSAGE_LENGTH = 500;

	/**
	 * Shorten an exception's message for storage, leaving no unpaired surrogates.
	 */
	public static String abbreviate(@Nullable String message) {
		String start = StringUtils.truncate((message != null) ? message : "", MAX_MESSAGE_LENGTH);
		return new String(start.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
	}

	public FailedAttempt withoutMessage() {
		return new FailedAttempt(this.time, this.code, null);
	}

}
