package dev.viewstamped.internal.json;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a value cannot be written as JSON without loss.
 */
@SuppressWarnings("serial")
public final class UnwritableJsonException extends IllegalArgumentException {

	private final String reason;

	UnwritableJsonException(JsonType type, String reason, @Nullable Throwable cause) {
		super("%s cannot be written as JSON: %s".formatted(type, reason), cause);
		this.reason = reason;
	}

	/**
	 * Return the problem and its remedy, without the name of the value's type.
	 */
	public String getReason() {
		return this.reason;
	}

}
