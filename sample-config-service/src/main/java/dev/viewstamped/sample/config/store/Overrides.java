package dev.viewstamped.sample.config.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Decides which keys of several sources override which, as Spring Boot's binder does. The
 * spellings of a property name are one key, and a list is overridden as a whole.
 */
public final class Overrides {

	/**
	 * The keys that are compared as property names. Spring Boot ignores other characters,
	 * so keys that consist of them would all be equal.
	 */
	private static final Pattern PROPERTY_NAME = Pattern.compile("\\p{Alnum}(?:[\\w.-]++|\\[[^]]*+])*+");

	/** Limits how often {@link #copiesFor} multiplies a value. */
	private static final int MAX_OTHER_SPELLINGS = 8;

	/** The key that wins for each property and list of the added sources. */
	private final Map<Object, String> defined = new HashMap<>();

	/** The properties and lists that are not overridden, by their names. */
	private final Map<Object, Winner> winners = new HashMap<>();

	private int sources;

	/**
	 * Return an object that is equal for all spellings of a key.
	 */
	public static Object nameOf(String key) {
		return PROPERTY_NAME.matcher(key).matches() ? ConfigurationPropertyName.adapt(key, '.') : key;
	}

	/**
	 * Add a source that has a lower precedence than those added before.
	 * @return its overridden keys, each with a key that overrides it
	 */
	public Map<String, String> add(Set<String> keys) {
		this.sources++;
		Map<String, String> properties = propertiesOf(keys);
		Map<String, String> overridden = overridden(properties);
		properties.forEach((key, property) -> {
			String winner = overridden.getOrDefault(key, key);
			Object name = nameOf(property);
			this.defined.putIfAbsent(name, winner);
			this.defined.putIfAbsent(nameOf(key), winner);
			if (!overridden.containsKey(key)) {
				this.winners.computeIfAbsent(name, (_) -> new Winner(this.sources, property)).add(property, key);
			}
		});
		return overridden;
	}

	/**
	 * Return the keys that replace an overridden key, each with the key whose value it
	 * has. There are some if the two spell one name with different words, as {@code EU}
	 * and {@code eu} do, because a map receives both with the same value. The copies of a
	 * list are returned only once.
	 * @throws InvalidNameException if the name has too many spellings
	 */
	public Map<String, String> copiesFor(String overridden) {
		for (String spelling : Stream.concat(Names.beforeEachIndex(overridden), Stream.of(overridden)).toList()) {
			Winner winner = this.winners.get(nameOf(spelling));
			if (winner != null && winner.source() < this.sources) {
				return winner.copyAs(spelling);
			}
		}
		return Map.of();
	}

	/**
	 * Return what {@link #add} would, without adding the source.
	 */
	public Map<String, String> of(Set<String> keys) {
		return overridden(propertiesOf(keys));
	}

	private Map<String, String> overridden(Map<String, String> properties) {
		Map<String, String> overridden = new LinkedHashMap<>();
		properties.forEach((key, property) -> {
			String winner = this.defined.getOrDefault(nameOf(property), this.defined.get(nameOf(key)));
			if (winner != null) {
				overridden.put(key, winner);
			}
		});
		return overridden;
	}

	/**
	 * Return the outermost list of each key, or else the key itself. Numbers that do not
	 * count up from 0, as in {@code errors[404]}, are the keys of a map.
	 */
	private static Map<String, String> propertiesOf(Set<String> keys) {
		Map<Object, Set<String>> lists = new HashMap<>();
		keys.forEach((key) -> Names.beforeEachIndex(key)
			.forEach((list) -> lists.computeIfAbsent(nameOf(list), (_) -> new HashSet<>())
				.add(ListCheck.indexAfter(list, key))));
		lists.values().removeIf((indexes) -> !ListCheck.isList(indexes));
		Map<String, String> properties = new LinkedHashMap<>();
		keys.forEach((key) -> properties.put(key,
				Names.beforeEachIndex(key).filter((list) -> lists.containsKey(nameOf(list))).findFirst().orElse(key)));
		return properties;
	}

	private record Winner(int source, String spelling, List<String> keys, Set<String> copied) {

		Winner(int source, String spelling) {
			this(source, spelling, new ArrayList<>(), new HashSet<>());
		}

		void add(String property, String key) {
			if (property.equals(this.spelling)) {
				this.keys.add(key);
			}
		}

		Map<String, String> copyAs(String other) {
			if (DataObjectPropertyName.toDashedForm(other).equals(DataObjectPropertyName.toDashedForm(this.spelling))
					|| !this.copied.add(other)) {
				return Map.of();
			}
			if (this.copied.size() > MAX_OTHER_SPELLINGS) {
				throw new InvalidNameException(
						"The key '%s' overrides more than %s other spellings of its name. Use one spelling"
							.formatted(this.spelling, MAX_OTHER_SPELLINGS));
			}
			Map<String, String> copies = new LinkedHashMap<>();
			this.keys.forEach((key) -> copies.put(other + key.substring(this.spelling.length()), key));
			return Collections.unmodifiableMap(copies);
		}

	}

}
