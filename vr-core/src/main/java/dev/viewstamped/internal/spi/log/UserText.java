package dev.viewstamped.internal.spi.log;

import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Prepares a name or key of the application for a message, which may be logged.
 */
public final class UserText {

	private static final int MAX_LENGTH = 300;

	private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

	private UserText() {
	}

	/** Return the beginning of a value's text, on one line. */
	public static String of(@Nullable Object value) {
		String text = String.valueOf(value);
		String shown = (text.length() > MAX_LENGTH) ? text.substring(0, MAX_LENGTH) + "..." : text;
		return CONTROL.matcher(shown).replaceAll((found) -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
	}

}
