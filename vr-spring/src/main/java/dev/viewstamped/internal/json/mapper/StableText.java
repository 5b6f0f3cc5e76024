package dev.viewstamped.internal.json.mapper;

import java.net.InetAddress;
import java.util.Locale;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.io.NumberOutput;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.DelegatingSerializer;
import tools.jackson.databind.ser.std.ToStringSerializer;
import tools.jackson.databind.ser.std.ToStringSerializerBase;

/**
 * Fixes the text of values that Jackson would write with {@code toString}. Java 19 has
 * changed the digits of some floating-point numbers, and Jackson 3.3 the text of a
 * {@link Locale}. The newer text is written everywhere.
 */
public final class StableText extends ValueSerializerModifier {

	private static final long serialVersionUID = 1L;

	static final ValueSerializer<Object> AS_STRING = new ToStringSerializerBase(Object.class) {

		@Override
		public String valueToString(Object value) {
			return of(value);
		}

	};

	private static final ValueSerializer<Object> AS_KEY = new ValueSerializer<>() {

		@Override
		public void serialize(Object key, JsonGenerator generator, SerializationContext context) {
			generator.writeName(of(key));
		}

	};

	static SimpleModule module() {
		return new SimpleModule("viewstamped-text").setSerializerModifier(new StableText())
			.addSerializer(Locale.class, AS_STRING)
			.addSerializer(InetAddress.class, AS_STRING)
			.addKeySerializer(Locale.class, AS_KEY)
			.addKeySerializer(Double.class, AS_KEY)
			.addKeySerializer(Float.class, AS_KEY);
	}

	/** Return the text of a value, which for most classes is that of {@code toString}. */
	public static String of(Object value) {
		if (value instanceof Double number) {
			return NumberOutput.toString(number.doubleValue(), true);
		}
		if (value instanceof Float number) {
			return NumberOutput.toString(number.floatValue(), true);
		}
		if (value instanceof Locale locale && !locale.equals(Locale.ROOT)
				&& Locale.forLanguageTag(locale.toLanguageTag()).equals(locale)) {
			return locale.toLanguageTag();
		}
		// Only older releases of Jackson would read the name of a host
		return (value instanceof InetAddress address) ? address.getHostAddress() : value.toString();
	}

	@Override
	public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier description,
			ValueSerializer<?> serializer) {
		return isFloatingPoint(description.getBeanClass()) ? new FloatingPoint(serializer) : serializer;
	}

	static boolean isFloatingPoint(Class<?> type) {
		return type == double.class || type == Double.class || type == float.class || type == Float.class;
	}

	/** Replaces the serializer that Jackson chooses for a number in quotes. */
	private static final class FloatingPoint extends DelegatingSerializer {

		FloatingPoint(ValueSerializer<?> standard) {
			super(standard);
		}

		@Override
		public @Nullable ValueSerializer<?> withFormatOverrides(SerializationConfig config, JsonFormat.Value format) {
			return null;
		}

		@Override
		protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> contextual) {
			return (contextual instanceof ToStringSerializer) ? AS_STRING : new FloatingPoint(contextual);
		}

	}

}
