package dev.viewstamped.internal.json.mapper;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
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
 * the old value from an alias that is added later. Any other object that gains a property
 * gets all that it lacked, so that an earlier release suspects no rename.
 *
 * @param names the names of all properties that some class did not know
 * @param aliases the aliases of the properties of those classes, by property name
 * @param omitted which properties to omit if they were absent and are unchanged
 */
public record UnknownProperties(Set<String> names, MultiValueMap<String, String> aliases, Omitted omitted) {

	/** Find the properties of stored JSON that the classes of a reader do not know. */
	public static UnknownProperties in(byte[] stored, ObjectReader reader, Omitted omitted) {
		UnknownProperties found = new UnknownProperties(new HashSet<>(), new LinkedMultiValueMap<>(), omitted);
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

		}).readValue(stored);
		found.names.addAll(SkippedProperties.in(reader.readTree(stored), reader).keySet());
		return found;
	}

	public UnknownProperties omitting(Omitted other) {
		return new UnknownProperties(this.names, this.aliases, other);
	}

	/**
	 * Merge the unknown properties into the new value.
	 * @param stored the stored JSON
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
		boolean hasUnknown = merged.valueStream().anyMatch((value) -> !value.isNull());
		// A property stored under an alias must be written under its current name
		List<JsonNode> aliased = stored.propertyNames()
			.stream()
			.filter((name) -> !known.has(name) && !this.names.contains(name))
			.map(stored::get)
			.toList();
		boolean gains = !hasUnknown && changed.propertyStream()
			.anyMatch((it) -> !stored.has(it.getKey()) && !it.getValue().equals(known.get(it.getKey())));
		changed.forEachEntry((name, value) -> {
			boolean absentAndUnchanged = !stored.has(name) && value.equals(known.get(name));
			boolean omit = (hasUnknown && this.omitted != Omitted.NONE)
					? this.aliases.getOrDefault(name, List.of()).stream().noneMatch(stored::has)
					: omits(value, aliased);
			if (!absentAndUnchanged || !omit || gains) {
				merged.set(name, merge(stored.has(name) ? stored.get(name) : underAlias(value, aliased),
						known.path(name), value));
			}
		});
		return merged;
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
		return this.omitted != Omitted.NONE && (empty || (this.omitted == Omitted.ALL && aliased.isEmpty()));
	}

	/** Return whether a value is the one that a property without a default has. */
	public static boolean isEmpty(JsonNode value) {
		return value.isNull() || isZeroOrFalse(value);
	}

	private static boolean isZeroOrFalse(JsonNode value) {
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
		 * Those that are {@code null}, zero or {@code false}, and all in an object that
		 * has unknown properties.
		 */
		EMPTY,

		ALL

	}

}
