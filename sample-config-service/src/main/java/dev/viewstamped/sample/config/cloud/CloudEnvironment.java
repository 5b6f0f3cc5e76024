package dev.viewstamped.sample.config.cloud;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonIgnore;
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
 * @param propertySources the sources, highest precedence first
 */
record CloudEnvironment(String name, List<String> profiles, @Nullable String label, @Nullable String version,
		String state, List<PropertySource> propertySources) {

	/**
	 * The entries of one profile of an application.
	 *
	 * @param name the application name, followed by the profile if there is one. The
	 * client looks for its active profiles in this name, and gives profile-specific
	 * entries precedence over its local files
	 * @param source the values by key, with secrets in plain text
	 * @param secretKeys the keys whose values are secrets
	 */
	record PropertySource(String name, Map<String, String> source, @JsonIgnore Set<String> secretKeys) {

		PropertySource with(String key, String value) {
			Map<String, String> extended = new LinkedHashMap<>(this.source);
			extended.put(key, value);
			return new PropertySource(this.name, extended, this.secretKeys);
		}

		/**
		 * Omits the values, because Spring MVC logs response bodies at debug level.
		 */
		@Override
		public String toString() {
			return this.name;
		}

	}

}
