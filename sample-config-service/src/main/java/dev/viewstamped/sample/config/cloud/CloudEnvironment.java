package dev.viewstamped.sample.config.cloud;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.sample.config.store.ConfigListing;
import dev.viewstamped.sample.config.store.ConfigSources;
import dev.viewstamped.sample.config.store.FindSources;
import org.jspecify.annotations.Nullable;

/**
 * Response body for Spring Cloud Config clients: an application's property sources, in
 * the format of Config Server's {@code Environment}.
 *
 * @param name the name of the application, or several names
 * @param profiles the requested profiles
 * @param label the requested label, if any
 * @param version the revision of the latest change, if any
 * @param state always empty
 * @param propertySources every source that has ever had an entry, highest precedence
 * first. Sources that are now empty are included, because a client never removes a source
 * on refresh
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
	 * @param name the application name, followed by the profile if there is one. The
	 * client looks for its active profiles in this name, and gives profile-specific
	 * entries precedence over its local files
	 * @param source the values by key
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
