package dev.viewstamped.sample.config.store;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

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

	/** The key that wins for each property and list of the added sources. */
	private final Map<Object, String> defined = new HashMap<>();

	/**
	 * Return an object that is equal for all spellings of a key.
	 */
	public static Object nameOf(String key) {
		return PROPERTY_NAME.matcher(key).matches() ? ConfigurationPropertyName.adapt(key, '.') : key;
	}

	/**
	 * Return whether two keys spell one name with different words, as {@code EU} and
	 * {@code eu} do. A map receives both, with the same value.
	 */
	public static boolean mayBeKeysOfAMap(String key, String other) {
		return nameOf(key).equals(nameOf(other))
				&& !DataObjectPropertyName.toDashedForm(key).equals(DataObjectPropertyName.toDashedForm(other));
	}

	/**
	 * Add a source that has a lower precedence than those added before.
	 * @return its overridden keys, each with a key that overrides it
	 */
	public Map<String, String> add(Set<String> keys) {
		Map<String, Object> properties = propertiesOf(keys);
		Map<String, String> overridden = overridden(properties);
		properties.forEach((key, property) -> {
			String winner = overridden.getOrDefault(key, key);
			this.defined.putIfAbsent(property, winner);
			this.defined.putIfAbsent(nameOf(key), winner);
		});
		return overridden;
	}

	/**
	 * Return what {@link #add} would, without adding the source.
	 */
	public Map<String, String> of(Set<String> keys) {
		return overridden(propertiesOf(keys));
	}

	private Map<String, String> overridden(Map<String, Object> properties) {
		Map<String, String> overridden = new LinkedHashMap<>();
		properties.forEach((key, property) -> {
			String winner = this.defined.getOrDefault(property, this.defined.get(nameOf(key)));
			if (winner != null) {
				overridden.put(key, winner);
			}
		});
		return overridden;
	}

	/**
	 * Return the outermost list of each key, or else the key's own name. Numbers that do
	 * not count up from 0, as in {@code errors[404]}, are the keys of a map.
	 */
	private static Map<String, Object> propertiesOf(Set<String> keys) {
		Map<Object, Set<String>> lists = new HashMap<>();
		keys.forEach((key) -> Names.beforeEachIndex(key)
			.forEach((list) -> lists.computeIfAbsent(nameOf(list), (_) -> new HashSet<>())
				.add(ListCheck.indexAfter(list, key))));
		lists.values().removeIf((indexes) -> !ListCheck.isList(indexes));
		Map<String, Object> properties = new LinkedHashMap<>();
		keys.forEach((key) -> properties.put(key,
				Names.beforeEachIndex(key)
					.map(Overrides::nameOf)
					.filter(lists::containsKey)
					.findFirst()
					.orElseGet(() -> nameOf(key))));
		return properties;
	}

}
