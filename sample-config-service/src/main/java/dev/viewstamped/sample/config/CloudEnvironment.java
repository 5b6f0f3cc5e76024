package dev.viewstamped.sample.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Response body for Spring Cloud Config clients: an application's property sources, in
 * the format of Config Server's {@code Environment}.
 *
 * @param name name of the application, or several
 * @param profiles its profiles
 * @param label the label that the client asked for, if any
 * @param version revision of the latest change, if there was any
 * @param state always empty: there is nothing to say
 * @param propertySources the sources that have ever had an entry, the strongest first.
 * Emptied ones are included, because a client that refreshes never removes a source
 */
record CloudEnvironment(String name, List<String> profiles, @Nullable String label, @Nullable String version,
		String state, List<PropertySource> propertySources) {

	static CloudEnvironment of(String name, List<String> profiles, @Nullable String label, ConfigSources sources) {
		long revision = sources.latestRevision();
		List<PropertySource> propertySources = sources.listings()
			.stream()
			.filter((listing) -> listing.revision() != 0)
			.map(PropertySource::of)
			.toList();
		return new CloudEnvironment(name, profiles, label, (revision != 0) ? Long.toString(revision) : null, "",
				propertySources);
	}

	/**
	 * The entries of one profile of an application.
	 *
	 * @param name the application, and the profile if there is one: the client looks in
	 * it for its profiles, and lets entries for one of them win over its own files
	 * @param source value by key
	 */
	record PropertySource(String name, Map<String, String> source) {

		private static PropertySource of(ConfigListing listing) {
			Map<String, String> source = new LinkedHashMap<>();
			listing.entries().forEach((key, entry) -> source.put(key, entry.value()));
			String suffix = listing.profile().equals(FindSources.ALL_PROFILES) ? "" : "-" + listing.profile();
			return new PropertySource(listing.application() + suffix, source);
		}

	}

}
