package dev.viewstamped.sample.config.security;

import java.util.Locale;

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

	boolean includes(Role other) {
		return this == other || this == OPERATOR || other == READER;
	}

	String label() {
		return name().toLowerCase(Locale.ROOT);
	}

}
