package dev.viewstamped.internal.json.mapper;

import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;

/**
 * Receives the properties that a class does not know, and skips their values.
 */
public abstract class UnknownPropertyHandler extends DeserializationProblemHandler {

	/**
	 * Handle an unknown property.
	 * @param parser is at the first token of its value
	 */
	protected abstract void onUnknown(String name, JsonParser parser, ValueDeserializer<?> deserializer,
			DeserializationContext context);

	@Override
	public final boolean handleUnknownProperty(DeserializationContext context, JsonParser parser,
			ValueDeserializer<?> deserializer, Object object, String name) {
		onUnknown(name, parser, deserializer, context);
		parser.skipChildren();
		return true;
	}

}
