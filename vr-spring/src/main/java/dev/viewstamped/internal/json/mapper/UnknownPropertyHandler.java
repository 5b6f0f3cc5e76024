package dev.viewstamped.internal.json.mapper;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;

import org.springframework.core.annotation.AnnotationUtils;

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
		if (!isTypeId(name, (object instanceof Class<?> type) ? type : object.getClass())) {
			onUnknown(name, parser, deserializer, context);
		}
		parser.skipChildren();
		return true;
	}

	/**
	 * Jackson also reports a visible type ID to a subtype that has no property for it.
	 */
	private static boolean isTypeId(String name, Class<?> type) {
		JsonTypeInfo typeId = AnnotationUtils.findAnnotation(type, JsonTypeInfo.class);
		return typeId != null
				&& name.equals(typeId.property().isEmpty() ? typeId.use().getDefaultPropertyName() : typeId.property());
	}

}
