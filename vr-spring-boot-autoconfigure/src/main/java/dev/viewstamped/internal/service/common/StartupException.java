package dev.viewstamped.internal.service.common;

import org.jspecify.annotations.Nullable;

/**
 * Thrown to abort startup because of a mistake in the application or its configuration,
 * with a description and an action for the failure analysis.
 */
@SuppressWarnings("serial")
public class StartupException extends IllegalArgumentException {

	private final String description;

	private final String action;

	/**
	 * Create an exception.
	 * @param description what is wrong, a sentence without a full stop
	 * @param action what to do about it, with a full stop
	 */
	public StartupException(String description, String action) {
		this(description, action, null);
	}

	/**
	 * Create an exception.
	 * @param description what is wrong, a sentence without a full stop
	 * @param action what to do about it, with a full stop
	 * @param cause the cause, if there is one
	 */
	public StartupException(String description, String action, @Nullable Throwable cause) {
		super(description + ". " + action, cause);
		this.description = description;
		this.action = action;
	}

	/**
	 * Create an exception for a property with a wrong value.
	 * @param property name of the property
	 * @param value its value; {@code null} if it is not set
	 * @param reason what is wrong with it, without a full stop
	 * @param action what to do about it, with a full stop
	 * @return the exception
	 */
	public static StartupException ofProperty(String property, @Nullable Object value, String reason, String action) {
		String found = (value != null) ? "has the value '" + value + "'" : "is not set";
		return new StartupException("Property '" + property + "' " + found + ": " + reason, action);
	}

	/**
	 * What is wrong.
	 * @return a sentence without a full stop
	 */
	public String getDescription() {
		return this.description;
	}

	/**
	 * What to do about it.
	 * @return one or more sentences
	 */
	public String getAction() {
		return this.action;
	}

}
