package dev.viewstamped.sample.config.cloud;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

import dev.viewstamped.sample.config.cloud.CloudEnvironment.PropertySource;
import dev.viewstamped.sample.config.web.ApiException;

import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.PropertyPlaceholderHelper;

/**
 * Merges property sources into an application's effective properties.
 */
final class EffectiveProperties {

	private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

	private static final PropertyPlaceholderHelper PLACEHOLDERS = new PropertyPlaceholderHelper("${", "}", ":", '\\',
			true);

	private EffectiveProperties() {
	}

	/**
	 * Merge property sources. As in Spring Boot, a list is taken entirely from the
	 * highest-precedence source that defines any of its elements.
	 * @param sources the sources, highest precedence first
	 */
	static SortedMap<String, String> merge(List<PropertySource> sources) {
		SortedMap<String, String> merged = new TreeMap<>();
		Map<String, PropertySource> owners = new HashMap<>();
		for (PropertySource source : sources) {
			source.source().forEach((key, value) -> {
				String property = INDEX.split(key, 2)[0];
				if (owners.computeIfAbsent(property, (unowned) -> source) == source) {
					merged.put(key, value);
				}
			});
		}
		return merged;
	}

	/**
	 * Replace each placeholder with the value of its key, or with its default. A
	 * placeholder that has neither is left unchanged.
	 */
	static SortedMap<String, String> resolvePlaceholders(SortedMap<String, String> properties) {
		SortedMap<String, String> resolved = new TreeMap<>();
		properties.forEach((key, value) -> {
			try {
				resolved.put(key, PLACEHOLDERS.replacePlaceholders(value, properties::get));
			}
			catch (PlaceholderResolutionException ex) {
				throw ApiException
					.badRequest("The placeholders of '%s' cannot be resolved: %s. ".formatted(key, ex.getMessage())
							+ "Fix the value, or repeat the request with resolvePlaceholders=false", ex);
			}
		});
		return resolved;
	}

}
