package dev.viewstamped.internal.diagnostics;

import java.util.Locale;

/**
 * Spells a setting that a message asks an operator to add.
 */
public final class SettingText {

	private SettingText() {
	}

	/** Return the line as a property, and as an environment variable. */
	public static String of(String property, Object value) {
		return "%s=%s (%s=%2$s)".formatted(property, value,
				property.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT));
	}

}
