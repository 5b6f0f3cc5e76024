package dev.viewstamped.sample.config.store;

import java.util.Collection;
import java.util.Set;

/**
 * A set of applications.
 *
 * @param all whether the set includes every application
 * @param applications the names of the applications, if {@code all} is {@code false}
 */
public record Scope(boolean all, Set<String> applications) {

	/** The set of all applications. */
	public static final Scope ALL = new Scope(true, Set.of());

	public static Scope of(Collection<String> applications) {
		return new Scope(false, Set.copyOf(applications));
	}

	public boolean includes(String application) {
		return this.all || this.applications.contains(application);
	}

}
