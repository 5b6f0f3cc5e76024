package dev.viewstamped.sample.config.api;

import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.store.Names;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Warns the caller of a write about a key that is valid, but harms the clients that
 * receive it.
 */
final class KeyWarnings {

	private static final String HEADER = "Warning";

	private KeyWarnings() {
	}

	static void add(EntryId id, HttpServletResponse response) {
		if (Names.withoutIndex(id.key()).equalsIgnoreCase("spring.profiles.active")) {
			response.setHeader(HEADER,
					"299 - \"spring.profiles.active keeps Spring Cloud Config clients from starting. "
							+ "Delete the entry, and set the property in the client\"");
		}
	}

}
