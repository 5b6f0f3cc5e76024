package dev.viewstamped.internal.spi.actuate;

import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.util.ReflectionUtils;

/**
 * Map with a fluent API for building the JSON responses of the Actuator endpoint.
 * Properties keep their insertion order, and {@code null} values are omitted.
 */
public final class JsonObject extends LinkedHashMap<String, Object> implements OperationResponseBody {

	private static final long serialVersionUID = 1L;

	/**
	 * Copy the components of a public record. The values become strings, numbers and
	 * booleans here, so that the application's Jackson settings cannot change them. The
	 * caller must mask those that come from the application.
	 */
	public static JsonObject of(Record record) {
		JsonObject object = new JsonObject();
		for (RecordComponent component : record.getClass().getRecordComponents()) {
			object.with(component.getName(), ReflectionUtils.invokeMethod(component.getAccessor(), record),
					JsonObject::scalar);
		}
		return object;
	}

	private static Object scalar(Object value) {
		if (value instanceof Enum<?> constant) {
			return constant.name().toLowerCase(Locale.ROOT);
		}
		return (value instanceof Number || value instanceof Boolean) ? value : value.toString();
	}

	/**
	 * Add a property, or replace it in its position.
	 * @param value the value, or {@code null} to omit the property
	 */
	public JsonObject with(String name, @Nullable Object value) {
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
	public <T> JsonObject with(String name, @Nullable T source, Function<T, @Nullable Object> value) {
		return (source != null) ? with(name, value.apply(source)) : this;
	}

	/**
	 * Return a copy that contains only the given properties.
	 * @param names the property names, in the desired order
	 */
	public JsonObject only(String... names) {
		JsonObject part = new JsonObject();
		for (String name : names) {
			part.with(name, get(name));
		}
		return part;
	}

}
