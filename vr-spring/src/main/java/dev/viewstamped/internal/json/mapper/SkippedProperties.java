package dev.viewstamped.internal.json.mapper;

import java.util.LinkedHashMap;
import java.util.Map;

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

	/** Return their names, each with the class that does not know it. */
	public static Map<String, Class<?>> in(JsonNode json, ObjectReader reader) {
		ObjectReader failing = failing(reader).withHandler(new UnknownPropertyHandler() {

			@Override
			protected void onUnknown(String name, JsonParser parser, ValueDeserializer<?> deserializer,
					DeserializationContext context) {
				// Jackson reports this one, so the caller knows it
			}

		});
		Map<String, Class<?>> skipped = new LinkedHashMap<>();
		JsonNode rest = json.deepCopy();
		while (true) {
			try {
				failing.readValue(rest);
				return skipped;
			}
			catch (UnrecognizedPropertyException ex) {
				if (skipped.put(ex.getPropertyName(), ex.getReferringClass()) != null) {
					return skipped;
				}
				rest.findParents(ex.getPropertyName())
					.forEach((object) -> ((ObjectNode) object).remove(ex.getPropertyName()));
			}
			catch (JacksonException _) {
				// Another class needs a property with a name that was removed
				return skipped;
			}
		}
	}

}
