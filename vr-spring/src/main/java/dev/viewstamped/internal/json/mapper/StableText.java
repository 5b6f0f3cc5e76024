package dev.viewstamped.internal.json.mapper;

import java.net.InetAddress;
import java.util.Locale;

import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializerBase;

/**
 * Fixes the text of values that releases of Jackson write differently. For a
 * {@link Locale}, that is the text of Jackson 3.3.
 */
final class StableText {

	private static final ValueSerializer<Object> AS_STRING = new ToStringSerializerBase(Object.class) {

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

	private StableText() {
	}

	static SimpleModule module() {
		return new SimpleModule("viewstamped-text").addSerializer(Locale.class, AS_STRING)
			.addSerializer(InetAddress.class, AS_STRING)
			.addKeySerializer(Locale.class, AS_KEY);
	}

	private static String of(Object value) {
		if (value instanceof Locale locale && !locale.equals(Locale.ROOT)
				&& Locale.forLanguageTag(locale.toLanguageTag()).equals(locale)) {
			return locale.toLanguageTag();
		}
		// Only older releases of Jackson would read the name of a host
		return (value instanceof InetAddress address) ? address.getHostAddress() : value.toString();
	}

}
