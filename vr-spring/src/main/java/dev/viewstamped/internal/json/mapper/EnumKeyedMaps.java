package dev.viewstamped.internal.json.mapper;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleDeserializers;
import tools.jackson.databind.type.MapType;

/**
 * Preserves the order of a {@code Map} with enum keys. Jackson always deserializes such a
 * map as an {@link EnumMap}, which is correct only if the keys are in their natural
 * order.
 */
public final class EnumKeyedMaps extends SimpleDeserializers {

	private static final long serialVersionUID = 1L;

	@Override
	public @Nullable ValueDeserializer<?> findMapDeserializer(MapType type, DeserializationConfig config,
			BeanDescription.Supplier description, KeyDeserializer keys, TypeDeserializer valueTypes,
			ValueDeserializer<?> values) {
		return appliesTo(type) ? new InStoredOrder(
				config.getTypeFactory().constructMapType(LinkedHashMap.class, type.getKeyType(), type.getContentType()),
				null) : null;
	}

	public static boolean appliesTo(JavaType type) {
		return type.hasRawClass(Map.class) && type.getKeyType().isEnumType();
	}

	/**
	 * Convert a map to an {@link EnumMap} if that does not change its order.
	 */
	@SuppressWarnings({ "rawtypes", "unchecked" })
	public static Map<?, ?> arrange(Map<?, ?> stored, Class<?> keyType) {
		Map sorted = new EnumMap(keyType);
		sorted.putAll(stored);
		return List.copyOf(sorted.keySet()).equals(List.copyOf(stored.keySet())) ? sorted : stored;
	}

	private static final class InStoredOrder extends ValueDeserializer<Object> {

		private final JavaType linkedType;

		private final @Nullable ValueDeserializer<Object> linked;

		InStoredOrder(JavaType linkedType, @Nullable ValueDeserializer<Object> linked) {
			this.linkedType = linkedType;
			this.linked = linked;
		}

		@Override
		public ValueDeserializer<?> createContextual(DeserializationContext context, BeanProperty property) {
			return new InStoredOrder(this.linkedType,
					context.findContextualValueDeserializer(this.linkedType, property));
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			return arrange((Map<?, ?>) Objects.requireNonNull(this.linked).deserialize(parser, context),
					this.linkedType.getKeyType().getRawClass());
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context, Object target) {
			return Objects.requireNonNull(this.linked).deserialize(parser, context, target);
		}

	}

}
