package dev.viewstamped.sample.config.store;

import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * A set of applications.
 *
 * @param all whether the set includes every application
 * @param applications the names of the applications, if {@code all} is {@code false}
 */
public record Scope(boolean all, Set<String> applications) {

	/** The set of all applications. */
	public static final Scope ALL = new Scope(true, Set.of());

	/**
	 * Sorts the names, so that a command is serialized identically on every replica and
	 * its retry is recognized.
	 */
	public Scope {
		applications = Collections.unmodifiableSortedSet(new TreeSet<>(applications));
	}

	public static Scope of(Collection<String> applications) {
		return new Scope(false, Set.copyOf(applications));
	}

	public boolean includes(String application) {
		return this.all || this.applications.contains(application);
	}

}
