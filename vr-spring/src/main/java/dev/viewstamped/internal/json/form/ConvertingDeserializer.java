package dev.viewstamped.internal.json.form;

import java.util.Collection;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.impl.TypeWrappedDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.util.ClassUtil;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Reads the stored value of a {@link Conversion}, and converts it back.
 */
public final class ConvertingDeserializer extends ValueDeserializer<Object> {

	private final ConvertedType type;

	private final @Nullable BeanProperty property;

	/** Looked up at the first use, because the stored type may contain this type. */
	private volatile @Nullable ValueDeserializer<Object> stored;

	ConvertingDeserializer(ConvertedType type, @Nullable BeanProperty property) {
		this.type = type;
		this.property = property;
	}

	public ConvertedType type() {
		return this.type;
	}

	@Override
	public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
		return new ConvertingDeserializer(this.type, property);
	}

	@Override
	public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
		ValueDeserializer<Object> deserializer = storedDeserializer(context);
		ValueClass valueClass = ValueClass.of(this.type.raw());
		if (valueClass == null
				|| !(parser.hasToken(JsonToken.START_OBJECT) || parser.hasToken(JsonToken.PROPERTY_NAME))) {
			return this.type.fromStored(deserializer.deserialize(parser, context), context);
		}
		TokenBuffer object = context.bufferAsCopyOfValue(parser);
		if (!object.firstToken().isStructStart() || wraps(context.readTree(object.asParserOnFirstToken(context)),
				valueClass.propertyName(), deserializer)) {
			return context.reportInputMismatch(this.type.raw(),
					"the JSON wraps the underlying value of %s in an object", this.type.raw().getSimpleName());
		}
		return this.type.fromStored(deserializer.deserialize(object.asParserOnFirstToken(context), context), context);
	}

	/**
	 * Return whether an object only wraps the underlying value, as a data class would.
	 * Read as that value, it would give an empty object, or a map with a single key.
	 */
	private boolean wraps(JsonNode object, String field, ValueDeserializer<Object> deserializer) {
		JsonNode content = object.get(field);
		if (content == null || object.size() > 1) {
			return false;
		}
		Collection<Object> properties = deserializer.getKnownPropertyNames();
		if (properties != null || !this.type.stored().isMapLikeType()) {
			return properties == null || !properties.contains(field);
		}
		// The content must itself look like such a map
		return content.isNull() || (content.isObject() && (this.type.stored().getContentType().isJavaLangObject()
				|| content.valueStream().allMatch((value) -> value.isObject() || value.isNull())));
	}

	private ValueDeserializer<Object> storedDeserializer(DeserializationContext context) {
		ValueDeserializer<Object> deserializer = this.stored;
		if (deserializer == null) {
			deserializer = context.findContextualValueDeserializer(this.type.stored(), this.property);
			TypeDeserializer typeIds = context.findTypeDeserializer(this.type.stored());
			deserializer = (typeIds != null) ? new TypeWrappedDeserializer(typeIds, deserializer) : deserializer;
			this.stored = deserializer;
		}
		return deserializer;
	}

	@Override
	public @Nullable Object deserialize(JsonParser parser, DeserializationContext context, Object target) {
		return deserialize(parser, context);
	}

	@Override
	public @Nullable Object deserializeWithType(JsonParser parser, DeserializationContext context,
			TypeDeserializer typeIds) {
		return this.type.isUnboxed() ? deserialize(parser, context) : typeIds.deserializeTypedFromAny(parser, context);
	}

	@Override
	public @Nullable Object getNullValue(DeserializationContext context) {
		return this.type.raw().isPrimitive() ? context.reportInputMismatch(this.type.stored(), "null is no %s",
				this.type.stored().getRawClass().getSimpleName()) : null;
	}

	@Override
	public @Nullable Object getAbsentValue(DeserializationContext context) {
		return this.type.raw().isPrimitive() ? ClassUtil.defaultValue(this.type.raw()) : null;
	}

}
