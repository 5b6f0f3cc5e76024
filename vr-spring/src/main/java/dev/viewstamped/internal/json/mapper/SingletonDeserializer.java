package dev.viewstamped.internal.json.mapper;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;

import org.springframework.util.ReflectionUtils;

/**
 * Deserializer for a singleton class, such as a Kotlin {@code object} or
 * {@code kotlin.Unit}. Jackson's default deserializer would create a second instance.
 */
public final class SingletonDeserializer extends ValueDeserializer<Object> {

	private static final String FIELD = "INSTANCE";

	private final Object instance;

	private SingletonDeserializer(Object instance) {
		this.instance = instance;
	}

	/**
	 * Create a deserializer for the class if it is a singleton.
	 * @return the deserializer, or {@code null} if the class may have other instances
	 */
	public static @Nullable SingletonDeserializer of(Class<?> type) {
		Constructor<?>[] constructors = type.getDeclaredConstructors();
		if (constructors.length != 1 || constructors[0].getParameterCount() > 0
				|| !Modifier.isPrivate(constructors[0].getModifiers()) || !isConstant(type)) {
			return null;
		}
		return Arrays.stream(type.getDeclaredFields())
			.filter((field) -> field.getName().equals(FIELD) && field.getType() == type
					&& Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()))
			.map((field) -> field.trySetAccessible() ? ReflectionUtils.getField(field, null) : null)
			.filter(Objects::nonNull)
			.findFirst()
			.map(SingletonDeserializer::new)
			.orElse(null);
	}

	private static boolean isConstant(Class<?> type) {
		for (Class<?> declaring = type; declaring != null; declaring = declaring.getSuperclass()) {
			for (Field field : declaring.getDeclaredFields()) {
				if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isFinal(field.getModifiers())) {
					return false;
				}
			}
		}
		return true;
	}

	public Object instance() {
		return this.instance;
	}

	/**
	 * Skip the JSON content, which carries no information.
	 */
	@Override
	public Object deserialize(JsonParser parser, DeserializationContext context) {
		if (parser.currentToken() == JsonToken.PROPERTY_NAME) {
			// The parser is inside the object, just after the type ID
			while (parser.currentToken() == JsonToken.PROPERTY_NAME) {
				parser.nextToken();
				parser.skipChildren();
				parser.nextToken();
			}
		}
		else {
			parser.skipChildren();
		}
		return this.instance;
	}

}
