package dev.viewstamped.sample.config.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import dev.viewstamped.Query;

/**
 * Query for the entries of several applications and profiles, so that all of them are
 * read from the same state.
 *
 * @param sources the applications and profiles, in the desired order
 */
public record FindSources(List<FindEntries> sources) implements Query<ConfigSources> {

	/**
	 * The application whose entries apply to all applications.
	 */
	public static final String ALL_APPLICATIONS = "application";

	/**
	 * The profile whose entries apply to all profiles.
	 */
	public static final String ALL_PROFILES = "default";

	/**
	 * Create the query for all sources that apply to an application, highest precedence
	 * first, in the order that Spring Cloud Config uses. Sources are ordered by profile
	 * and then by application name. In both cases, later names take precedence over
	 * earlier ones, and the shared defaults come last.
	 */
	public static FindSources of(List<String> applications, List<String> profiles) {
		List<FindEntries> sources = new ArrayList<>();
		for (String profile : lastFirst(ALL_PROFILES, profiles)) {
			for (String application : lastFirst(ALL_APPLICATIONS, applications)) {
				sources.add(new FindEntries(application, profile));
			}
		}
		return new FindSources(sources);
	}

	/**
	 * Invalid names are dropped. They have no entries, and the store would treat a slash
	 * in one as a separator.
	 */
	private static List<String> lastFirst(String first, List<String> others) {
		Set<String> names = new LinkedHashSet<>(List.of(first));
		others.stream().map(String::strip).filter(Names::isName).forEach(names::add);
		List<String> lastFirst = new ArrayList<>(names);
		Collections.reverse(lastFirst);
		return lastFirst;
	}

}
