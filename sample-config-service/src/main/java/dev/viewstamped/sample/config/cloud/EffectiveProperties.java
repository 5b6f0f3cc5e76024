package dev.viewstamped.sample.config.cloud;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.sample.config.cloud.CloudEnvironment.PropertySource;
import dev.viewstamped.sample.config.store.Overrides;
import dev.viewstamped.sample.config.web.ApiException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.PropertyPlaceholderHelper;

/**
 * An application's effective properties, merged from its property sources, in the order
 * in which it binds them.
 */
final class EffectiveProperties {

	private static final PropertyPlaceholderHelper PLACEHOLDERS = new PropertyPlaceholderHelper("${", "}", ":", '\\',
			true);

	/** Limits the size and the work, since nested placeholders multiply both. */
	private static final int MAX_SUBSTITUTED_CHARACTERS = 8 * 1024 * 1024;

	private final Map<String, String> values = new LinkedHashMap<>();

	private final Map<Object, String> keysByName = new HashMap<>();

	private final Set<String> secretKeys = new HashSet<>();

	/**
	 * Merge property sources.
	 * @param sources the sources, highest precedence first
	 */
	EffectiveProperties(List<PropertySource> sources) {
		Overrides overrides = new Overrides();
		for (PropertySource source : sources) {
			Map<String, String> overridden = overrides.add(source.source().keySet());
			source.source().forEach((key, value) -> {
				if (!overridden.containsKey(key)) {
					this.values.put(key, value);
					this.keysByName.putIfAbsent(Overrides.nameOf(key), key);
					if (source.secretKeys().contains(key)) {
						this.secretKeys.add(key);
					}
				}
				else {
					overrides.copiesFor(key).forEach(this::copy);
				}
			});
		}
	}

	private void copy(String key, String original) {
		if (this.values.putIfAbsent(key, Objects.requireNonNull(this.values.get(original))) == null
				&& this.secretKeys.contains(original)) {
			this.secretKeys.add(key);
		}
	}

	Map<String, String> unresolved() {
		return this.values;
	}

	/**
	 * Replace each placeholder with the value of its key, or with its default. A
	 * placeholder that has neither is left unchanged, and so is the text of a secret.
	 */
	Map<String, String> resolved() {
		Resolution resolution = new Resolution();
		Map<String, String> resolved = new LinkedHashMap<>();
		this.values.forEach(
				(key, value) -> resolved.put(key, this.secretKeys.contains(key) ? value : resolution.of(key, value)));
		return resolved;
	}

	private static ApiException unresolvable(String key, String reason) {
		return ApiException
			.badRequest("The placeholders of '%s' cannot be resolved, because %s. ".formatted(key, reason)
					+ "Fix the value, or repeat the request with resolvePlaceholders=false");
	}

	/**
	 * Spring's parser searches every substituted value for more placeholders. It is
	 * therefore given a marker in place of each secret.
	 */
	private final class Resolution {

		private final String markerPrefix = UUID.randomUUID() + "-";

		private final Pattern marker = Pattern.compile(this.markerPrefix + "(\\d+)-");

		private final List<String> secrets = new ArrayList<>();

		private long substitutedCharacters;

		String of(String key, String value) {
			try {
				return this.marker.matcher(PLACEHOLDERS.replacePlaceholders(value, (name) -> substitute(key, name)))
					.replaceAll(
							(found) -> Matcher.quoteReplacement(this.secrets.get(Integer.parseInt(found.group(1)))));
			}
			catch (PlaceholderResolutionException ex) {
				// Not passed on as the cause, because its message quotes values
				throw unresolvable(key, "they refer to each other in a circle");
			}
		}

		private @Nullable String substitute(String key, String placeholder) {
			String name = EffectiveProperties.this.values.containsKey(placeholder) ? placeholder
					: EffectiveProperties.this.keysByName.getOrDefault(Overrides.nameOf(placeholder), placeholder);
			String value = EffectiveProperties.this.values.get(name);
			this.substitutedCharacters += name.length() + ((value != null) ? value.length() : 0);
			if (this.substitutedCharacters > MAX_SUBSTITUTED_CHARACTERS) {
				throw unresolvable(key,
						"the file would grow by more than " + MAX_SUBSTITUTED_CHARACTERS + " characters");
			}
			if (value == null || !EffectiveProperties.this.secretKeys.contains(name)) {
				return value;
			}
			this.secrets.add(value);
			return this.markerPrefix + (this.secrets.size() - 1) + "-";
		}

	}

}
