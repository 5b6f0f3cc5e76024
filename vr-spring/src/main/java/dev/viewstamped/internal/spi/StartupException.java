package dev.viewstamped.internal.spi;

import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

/**
 * Thrown to abort startup because of an error in the application or its configuration.
 * Carries a description and an action for the failure analysis.
 */
@SuppressWarnings("serial")
public class StartupException extends IllegalArgumentException {

	private final String description;

	private final String action;

	public StartupException(String description, String action) {
		this(description, action, null);
	}

	/**
	 * Create a new exception with a cause.
	 * @param description the problem, as a sentence without a full stop
	 * @param action the fix, ending with a full stop
	 * @param cause the cause, or {@code null} if there is none
	 */
	public StartupException(String description, String action, @Nullable Throwable cause) {
		super(description + ". " + action, cause);
		this.description = description;
		this.action = action;
	}

	/**
	 * Create an exception for a property with an invalid value.
	 * @param property the name of the property
	 * @param value the value, or {@code null} if the property is not set
	 * @param reason why the value is invalid, without a full stop
	 * @param action the fix, ending with a full stop
	 */
	public static StartupException ofProperty(String property, @Nullable Object value, String reason, String action) {
		String found = (value != null) ? "has the value '" + UserText.of(value) + "'" : "is not set";
		return new StartupException("Property '" + property + "' " + found + ": " + reason, action);
	}

	public String getDescription() {
		return this.description;
	}

	public String getAction() {
		return this.action;
	}

}
