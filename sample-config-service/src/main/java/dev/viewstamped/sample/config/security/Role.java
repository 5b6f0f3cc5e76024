package dev.viewstamped.sample.config.security;

import java.util.Locale;
import java.util.stream.Stream;

import dev.viewstamped.sample.config.store.Names;

/**
 * What a user may do with an application. A user has a role through an authority such as
 * {@code editor:shop}, or {@code editor:*} for all applications.
 */
public enum Role {

	/** Reads entries and their history, but not the values of secrets. */
	READER,

	/** A reader that also receives the values of secrets, as an application must. */
	CLIENT,

	/** A reader that also changes entries. It can set secrets, but not read them. */
	EDITOR,

	/** Has all other roles, reads the audit log, and prunes the history. */
	OPERATOR;

	/** The authority that the Actuator and the console require. */
	static final String OPERATOR_OF_ALL = "operator:*";

	/** The authority that reads metrics and health details, and nothing else. */
	static final String MONITOR = "monitor";

	/**
	 * Return whether the text is an authority that has a meaning in this service.
	 */
	static boolean isAuthority(String text) {
		String[] parts = text.split(":", 2);
		return text.equals(MONITOR) || (parts.length == 2 && (parts[1].equals("*") || Names.isName(parts[1]))
				&& Stream.of(values()).anyMatch((role) -> role.label().equals(parts[0])));
	}

	boolean includes(Role other) {
		return this == other || this == OPERATOR || other == READER;
	}

	String label() {
		return name().toLowerCase(Locale.ROOT);
	}

}
