package dev.viewstamped.internal.json.form;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonToken;
import tools.jackson.core.type.WritableTypeId;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.jsontype.TypeSerializer;

/**
 * Writes the stored value of a {@link Conversion}. Unlike Jackson's own converters, it
 * keeps the type IDs of both the value and the stored value.
 */
final class ConvertingSerializer extends ValueSerializer<Object> {

	private final ConvertedType type;

	private final @Nullable BeanProperty property;

	private final @Nullable TypeSerializer storedTypeIds;

	private final Map<Class<?>, ValueSerializer<Object>> byStoredClass = new ConcurrentHashMap<>();

	ConvertingSerializer(ConvertedType type, @Nullable BeanProperty property, @Nullable TypeSerializer storedTypeIds) {
		this.type = type;
		this.property = property;
		this.storedTypeIds = storedTypeIds;
	}

	@Override
	public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
		return new ConvertingSerializer(this.type, property, context.findTypeSerializer(this.type.stored()));
	}

	@Override
	public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
		Object stored = this.type.conversion().toStored().apply(value);
		if (stored == null) {
			generator.writeNull();
			return;
		}
		ValueSerializer<Object> serializer = this.byStoredClass.computeIfAbsent(stored.getClass(),
				(actual) -> context.findContentValueSerializer(actualType(actual, context), this.property));
		if (this.storedTypeIds != null) {
			serializer.serializeWithType(stored, generator, context, this.storedTypeIds);
		}
		else {
			serializer.serialize(stored, generator, context);
		}
	}

	private JavaType actualType(Class<?> actual, SerializationContext context) {
		JavaType declared = this.type.stored();
		return declared.isFinal() ? declared : context.constructSpecializedType(declared, actual);
	}

	@Override
	public void serializeWithType(Object value, JsonGenerator generator, SerializationContext context,
			TypeSerializer typeIds) {
		if (this.type.isUnboxed()) {
			// These are the type IDs of the underlying value, which writes its own
			serialize(value, generator, context);
			return;
		}
		WritableTypeId id = typeIds.writeTypePrefix(generator, context, typeIds.typeId(value, JsonToken.VALUE_STRING));
		serialize(value, generator, context);
		typeIds.writeTypeSuffix(generator, context, id);
	}

}
