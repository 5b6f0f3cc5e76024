package dev.viewstamped.internal.diagnostics;

import java.util.Locale;

/**
 * Spells a setting that a message asks an operator to add.
 */
public final class SettingText {

	/** The permission to form a group, for messages that cannot know the day. */
	public static final String BOOTSTRAP_DATE = of("vr.bootstrap-date", "<today, as yyyy-mm-dd>");

	private SettingText() {
	}

	/** Return the line as a property, and as an environment variable. */
	public static String of(String property, Object value) {
		return "%s=%s (%s=%2$s)".formatted(property, value,
				property.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT));
	}

}
