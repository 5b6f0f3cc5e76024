package dev.viewstamped.internal.json.mapper;

import java.util.IdentityHashMap;
import java.util.Set;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the unknown properties of classes with an unwrapped property. Jackson reports
 * those to no handler, and only a failure names them.
 */
public final class SkippedProperties {

	private SkippedProperties() {
	}

	/**
	 * Return a reader that fails for such a property. It needs a handler for all others.
	 */
	public static ObjectReader failing(ObjectReader reader) {
		return reader.with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
	}

	/** Return each occurrence of their names, with the class that does not know it. */
	public static IdentityHashMap<String, Class<?>> in(TracedJson json, ObjectReader reader) {
		ObjectReader failing = failing(reader).withHandler(new UnknownPropertyHandler() {

			@Override
			protected void onUnknown(String name, JsonParser parser, ValueDeserializer<?> deserializer,
					DeserializationContext context) {
				// Jackson reports this one, so the caller knows it
			}

		});
		IdentityHashMap<String, Class<?>> skipped = new IdentityHashMap<>();
		JsonNode rest = json.root().deepCopy();
		while (true) {
			try {
				failing.readValue(rest);
				return skipped;
			}
			catch (UnrecognizedPropertyException ex) {
				String name = ex.getPropertyName();
				if (skipped.put(name, ex.getReferringClass()) != null) {
					return skipped;
				}
				// One read covers all objects with the same properties, as those of a
				// list
				Set<String> shape = Set.copyOf(json.ownerOf(name).propertyNames());
				for (JsonNode object : rest.findParents(name)) {
					String own = object.propertyNames().stream().filter(name::equals).findFirst().orElseThrow();
					if (shape.equals(Set.copyOf(json.ownerOf(own).propertyNames()))) {
						skipped.put(own, ex.getReferringClass());
						((ObjectNode) object).remove(name);
					}
				}
			}
			catch (JacksonException _) {
				// Another class needs a property with a name that was removed
				return skipped;
			}
		}
	}

}
