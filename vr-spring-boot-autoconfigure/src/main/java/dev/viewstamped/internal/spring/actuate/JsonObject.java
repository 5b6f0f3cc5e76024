package dev.viewstamped.internal.spring.actuate;

import java.util.LinkedHashMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Map with a fluent API for building the JSON responses of the Actuator endpoint. Its
 * properties keep their order, and what is not known is left out.
 */
final class JsonObject extends LinkedHashMap<String, Object> implements OperationResponseBody {

	private static final long serialVersionUID = 1L;

	/**
	 * Add a property.
	 * @param value its value; {@code null} if it is not known
	 */
	JsonObject with(String name, @Nullable Object value) {
		if (value != null) {
			put(name, value);
		}
		return this;
	}

	/**
	 * Add a property of something that there may not be.
	 * @param source what has it; {@code null} if there is nothing
	 * @param value finds the value, or {@code null}
	 */
	<T> JsonObject with(String name, @Nullable T source, Function<T, @Nullable Object> value) {
		return (source != null) ? with(name, value.apply(source)) : this;
	}

	/**
	 * Select some properties.
	 * @param names their names, in the order that they are to have
	 */
	JsonObject only(String... names) {
		JsonObject part = new JsonObject();
		for (String name : names) {
			part.with(name, get(name));
		}
		return part;
	}

}
