package dev.viewstamped.internal.json;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import dev.viewstamped.internal.json.mapper.UnknownPropertyHandler;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;

/**
 * Finds properties that seem to have been renamed without an alias: stored objects have a
 * property that their class does not read, and lack one that it declares. Not
 * thread-safe.
 */
public final class RenamedProperties {

	/** Bounds the memory for objects whose property names are data. */
	private static final int MAX_PROPERTIES = 100;

	/** For each unread property, the declared ones that an entry lacked beside it. */
	private final Map<Unread, Set<String>> absent = new LinkedHashMap<>();

	/** Add a stored value that the codec can read. */
	public void add(ValueCodec<?> codec, byte[] stored) {
		if (!(codec instanceof JsonValueCodec<?> json) || codec.decodeExact(stored) != null) {
			return;
		}
		UnreadCollector collector = new UnreadCollector();
		Object value = json.type().reader().withHandler(collector).readValue(stored);
		if (collector.declared.isEmpty()) {
			return;
		}
		Set<String> derived = json.type().writtenButNotRead(value);
		JsonNode tree = json.type().reader().readTree(stored);
		collector.declared.forEach((unread, declared) -> {
			if (!derived.contains(unread.name())) {
				add(unread, declared, tree.findParents(unread.name()));
			}
		});
	}

	private void add(Unread unread, Map<String, String> declared, List<JsonNode> objects) {
		if (this.absent.size() < MAX_PROPERTIES || this.absent.containsKey(unread)) {
			Set<String> names = new HashSet<>(declared.values());
			// Some of the objects may be of another class that has such a property
			objects.stream()
				.flatMap((object) -> object.propertyNames().stream())
				.filter(declared::containsKey)
				.map(declared::get)
				.forEach(names::remove);
			this.absent.computeIfAbsent(unread, (_) -> new TreeSet<>()).addAll(names);
		}
	}

	public Stream<String> warnings(String map) {
		return this.absent.entrySet()
			.stream()
			.filter((found) -> !found.getValue().isEmpty())
			.map((found) -> ("Entries of '%s' have the property '%s', which %s does not read, and lack the declared %s. "
					+ "If the property was renamed, annotate it with @JsonAlias(\"%2$s\"), or it stays empty. "
					+ "If it was removed, silence this warning with @JsonIgnoreProperties(\"%2$s\") on the class, "
					+ "which discards the old value at the next write")
				.formatted(map, found.getKey().name(), found.getKey().type().getSimpleName(), found.getValue()));
	}

	private record Unread(Class<?> type, String name) {
	}

	private static final class UnreadCollector extends UnknownPropertyHandler {

		/** For each unread property, those of its class, by their names and aliases. */
		private final Map<Unread, Map<String, String>> declared = new LinkedHashMap<>();

		@Override
		protected void onUnknown(String name, JsonParser parser, ValueDeserializer<?> deserializer,
				DeserializationContext context) {
			if (!parser.hasToken(JsonToken.VALUE_NULL) && deserializer instanceof BeanDeserializerBase bean) {
				Map<String, String> names = new HashMap<>();
				bean.properties().forEachRemaining((property) -> {
					names.put(property.getName(), property.getName());
					property.findAliases(context.getConfig())
						.forEach((alias) -> names.put(alias.getSimpleName(), property.getName()));
				});
				this.declared.put(new Unread(bean.handledType(), name), names);
			}
		}

	}

}
