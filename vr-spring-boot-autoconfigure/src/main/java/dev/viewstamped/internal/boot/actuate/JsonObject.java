package dev.viewstamped.internal.boot.actuate;

import java.util.LinkedHashMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Map with a fluent API for building the JSON responses of the Actuator endpoint.
 * Properties keep their insertion order, and {@code null} values are omitted.
 */
final class JsonObject extends LinkedHashMap<String, Object> implements OperationResponseBody {

	private static final long serialVersionUID = 1L;

	/**
	 * Add a property.
	 * @param value the value, or {@code null} to omit the property
	 */
	JsonObject with(String name, @Nullable Object value) {
		if (value != null) {
			put(name, value);
		}
		return this;
	}

	/**
	 * Add a property that is derived from an optional source.
	 * @param source the source, or {@code null} to omit the property
	 * @param value extracts the value from the source, and may return {@code null}
	 */
	<T> JsonObject with(String name, @Nullable T source, Function<T, @Nullable Object> value) {
		return (source != null) ? with(name, value.apply(source)) : this;
	}

	/**
	 * Return a copy that contains only the given properties.
	 * @param names the property names, in the desired order
	 */
	JsonObject only(String... names) {
		JsonObject part = new JsonObject();
		for (String name : names) {
			part.with(name, get(name));
		}
		return part;
	}

}
