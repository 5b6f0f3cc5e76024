package dev.viewstamped.internal.json.mapper;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/**
 * Three-way merge that preserves unknown JSON properties, written by a newer release,
 * when this release updates a stored value. Properties that this release knows always
 * take their new state, even if they were removed.
 * <p>
 * An object is merged with the old object at the same path, that is, under the same
 * property name or map key. A list element is merged with the old element that equals it.
 * Elements without an equal counterpart are matched by position with the old elements
 * between the same neighbours, provided that their number is the same.
 * <p>
 * An object with an unknown property gains no property that it lacked and that is
 * unchanged. The unknown property may be its old name, and a stored default would hide
 * the old value from an alias that is added later. Any other object that gains a
 * property, or other {@link IgnoredNames}, gets all that it lacked. An earlier release
 * would otherwise find it with an unknown property and without a declared one.
 *
 * @param json the stored JSON
 * @param names the names of its properties that their classes did not know, which are
 * {@linkplain TracedJson compared by identity}
 * @param aliases the aliases of the properties of those classes, by property name
 * @param omitted which properties to omit if they were absent and are unchanged
 */
public record UnknownProperties(JsonNode json, Set<String> names, MultiValueMap<String, String> aliases,
		Omitted omitted) {

	/** Find the properties of stored JSON that the classes of a reader do not know. */
	public static UnknownProperties in(byte[] stored, ObjectReader reader, Omitted omitted) {
		TracedJson traced = new TracedJson(reader.readTree(stored));
		UnknownProperties found = new UnknownProperties(traced.root(),
				Collections.newSetFromMap(new IdentityHashMap<>()), new LinkedMultiValueMap<>(), omitted);
		Set<ValueDeserializer<?>> classes = new HashSet<>();
		reader.withHandler(new UnknownPropertyHandler() {

			@Override
			protected void onUnknown(String name, JsonParser parser, ValueDeserializer<?> deserializer,
					DeserializationContext context) {
				found.names.add(name);
				if (deserializer instanceof BeanDeserializerBase bean && classes.add(bean)) {
					bean.properties()
						.forEachRemaining((property) -> property.findAliases(context.getConfig())
							.forEach((alias) -> found.aliases.add(property.getName(), alias.getSimpleName())));
				}
			}

		}).readValue(found.json);
		found.names.addAll(SkippedProperties.in(traced, reader).keySet());
		return found;
	}

	public UnknownProperties omitting(Omitted other) {
		return new UnknownProperties(this.json, this.names, this.aliases, other);
	}

	/**
	 * Merge the unknown properties into the new value.
	 * @param stored the {@link #json() stored JSON}, or the result of an earlier merge
	 * @param known the part of the stored JSON that this release understood
	 * @param changed the new JSON
	 * @return the new JSON with all unknown properties of {@code stored}
	 */
	public JsonNode merge(JsonNode stored, JsonNode known, JsonNode changed) {
		if (stored instanceof ObjectNode object && changed instanceof ObjectNode other) {
			return mergeObject(object, known, other);
		}
		boolean lists = stored.isArray() && changed.isArray() && stored.size() == known.size();
		return lists ? mergeElements(inOrderOf(known, stored), known, changed) : changed;
	}

	private JsonNode mergeObject(ObjectNode stored, JsonNode known, ObjectNode changed) {
		if (!stored.path(ExactAnnotations.TYPE_PROPERTY).equals(changed.path(ExactAnnotations.TYPE_PROPERTY))) {
			// The object's class has changed, so drop the old unknown properties
			return changed;
		}
		ObjectNode merged = JsonNodeFactory.instance.objectNode();
		// Write unknown properties first. One of them may be the new name of a property
		// that this release knows by its old name, and the last one read wins
		stored.forEachEntry((name, value) -> {
			if (this.names.contains(name) && !known.has(name) && !changed.has(name)) {
				merged.set(name, value);
			}
		});
		List<String> nulls = merged.propertyNames().stream().filter((name) -> merged.get(name).isNull()).toList();
		boolean hasUnknown = merged.size() > nulls.size();
		boolean keepsIgnored = !merged.isEmpty() && stored.has(IgnoredNames.PROPERTY);
		JsonNode ignored = changed.path(IgnoredNames.PROPERTY);
		// A property stored under an alias must be written under its current name
		List<JsonNode> aliased = stored.propertyNames()
			.stream()
			.filter((name) -> !known.has(name) && !this.names.contains(name) && !name.equals(IgnoredNames.PROPERTY))
			.map(stored::get)
			.toList();
		boolean gains = !hasUnknown && (!ignored.equals(stored.path(IgnoredNames.PROPERTY)) || changed.propertyStream()
			.filter((it) -> !stored.has(it.getKey()))
			.anyMatch((it) -> !it.getValue().equals(known.get(it.getKey())) || !omits(it.getValue(), aliased)));
		changed.forEachEntry((name, value) -> {
			boolean absentAndUnchanged = !stored.has(name) && value.equals(known.get(name));
			if (!absentAndUnchanged || gains || this.omitted == Omitted.NONE || hasAlias(stored, name)) {
				merged.set(name, merge(stored.has(name) ? stored.get(name) : underAlias(value, aliased),
						known.path(name), value));
			}
		});
		if (!nulls.isEmpty()
				&& merged.propertyNames().stream().anyMatch((name) -> known.has(name) && lacks(stored, name))) {
			// A null may be under the old name of the gained property. The release that
			// knows only that name must fail, instead of reading the outdated null
			merged.remove(nulls);
		}
		if (keepsIgnored) {
			return merged.set(IgnoredNames.PROPERTY, withOtherIgnoredNames(ignored, stored, merged));
		}
		return ignored.isMissingNode() ? merged : merged.set(IgnoredNames.PROPERTY, ignored);
	}

	private boolean lacks(JsonNode stored, String name) {
		return !stored.has(name) && !hasAlias(stored, name) && !IgnoredNames.has(stored, name)
				&& !name.equals(IgnoredNames.PROPERTY);
	}

	private boolean hasAlias(JsonNode stored, String name) {
		return this.aliases.getOrDefault(name, List.of()).stream().anyMatch(stored::has);
	}

	/**
	 * The names that another release ignores matter while its properties remain, unless
	 * this release has written them again.
	 */
	private ObjectNode withOtherIgnoredNames(JsonNode own, JsonNode stored, ObjectNode merged) {
		ObjectNode all = merged.objectNode();
		stored.path(IgnoredNames.PROPERTY).forEachEntry(all::set);
		merged.propertyNames().forEach((name) -> all.without(name).remove(this.aliases.getOrDefault(name, List.of())));
		own.forEachEntry(all::set);
		return all;
	}

	/** Return the only object or list that a value can have been read from, if any. */
	private static JsonNode underAlias(JsonNode value, List<JsonNode> aliased) {
		List<JsonNode> alike = aliased.stream().filter((other) -> other.getNodeType() == value.getNodeType()).toList();
		return (alike.size() == 1) ? alike.getFirst() : MissingNode.getInstance();
	}

	/**
	 * Return whether to omit a property that was absent under its name.
	 * @param aliased the stored values that may belong to it under an alias
	 */
	private boolean omits(JsonNode value, List<JsonNode> aliased) {
		boolean empty = value.isNull() || (isZeroOrFalse(value) && !aliased.contains(value));
		return empty || (this.omitted == Omitted.ALL && aliased.isEmpty());
	}

	public static boolean isZeroOrFalse(JsonNode value) {
		return value.isNumber() ? value.decimalValue().signum() == 0 : value.isBoolean() && !value.booleanValue();
	}

	/**
	 * Reorder the stored elements to match this release's serialization, because a set
	 * may iterate in a different order. Elements are matched by the scalar properties
	 * that all of them share. If that fails, the order is assumed to be the same.
	 */
	private static JsonNode inOrderOf(JsonNode known, JsonNode stored) {
		Set<String> shared = new LinkedHashSet<>(known.path(0).propertyNames());
		for (int i = 0; i < known.size(); i++) {
			JsonNode first = known.get(i);
			JsonNode second = stored.get(i);
			shared.removeIf((name) -> !first.path(name).isValueNode() || !second.path(name).isValueNode());
		}
		Map<List<JsonNode>, Deque<JsonNode>> byScalars = new HashMap<>();
		for (JsonNode element : stored) {
			byScalars.computeIfAbsent(shared.stream().map(element::path).toList(), (_) -> new ArrayDeque<>())
				.add(element);
		}
		ArrayNode arranged = JsonNodeFactory.instance.arrayNode(known.size());
		for (JsonNode element : known) {
			JsonNode match = byScalars.getOrDefault(shared.stream().map(element::path).toList(), new ArrayDeque<>())
				.poll();
			if (match == null) {
				return stored;
			}
			arranged.add(match);
		}
		return arranged;
	}

	private JsonNode mergeElements(JsonNode stored, JsonNode known, JsonNode changed) {
		int[] origins = origins(known, changed);
		ArrayNode merged = JsonNodeFactory.instance.arrayNode(changed.size());
		for (int i = 0; i < origins.length; i++) {
			JsonNode element = changed.get(i);
			merged.add((origins[i] != -1) ? merge(stored.get(origins[i]), known.get(origins[i]), element) : element);
		}
		return merged;
	}

	/**
	 * Return the previous index of each element, or -1 for a new element.
	 */
	private static int[] origins(JsonNode known, JsonNode changed) {
		Map<JsonNode, Deque<Integer>> indexes = new HashMap<>();
		for (int i = 0; i < known.size(); i++) {
			indexes.computeIfAbsent(known.get(i), (_) -> new ArrayDeque<>()).add(i);
		}
		BitSet unmatched = new BitSet();
		unmatched.set(0, known.size());
		int[] origins = new int[changed.size()];
		for (int i = 0; i < origins.length; i++) {
			Integer same = indexes.getOrDefault(changed.get(i), new ArrayDeque<>()).poll();
			origins[i] = (same != null) ? same : -1;
			unmatched.clear((same != null) ? same : known.size());
		}
		for (int start = 0, end; start < origins.length; start = end + 1) {
			end = start;
			while (end < origins.length && origins[end] == -1) {
				end++;
			}
			int first = (start == 0) ? 0 : origins[start - 1] + 1;
			int next = (end == origins.length) ? known.size() : origins[end];
			if (next - first == end - start && unmatched.nextClearBit(first) >= next) {
				for (int i = start; i < end; i++) {
					origins[i] = first + i - start;
				}
			}
		}
		return origins;
	}

	/** Which absent and unchanged properties stay absent. */
	public enum Omitted {

		NONE,

		/**
		 * Those of an object that has unknown properties, or in which all of them are
		 * {@code null}, zero or {@code false}.
		 */
		EMPTY,

		ALL

	}

}
