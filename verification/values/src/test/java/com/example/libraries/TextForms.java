package com.example.libraries;

import java.util.function.Function;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.util.function.ThrowingFunction;

/**
 * Creates the modules that the library advises for a class of another library.
 */
public final class TextForms {

	private TextForms() {
	}

	public static <T> JacksonModule asText(Class<T> type, Function<T, String> print,
			ThrowingFunction<String, T> parse) {
		return new SimpleModule(type.getName()).addSerializer(type, new ValueSerializer<>() {

			@Override
			public void serialize(T value, JsonGenerator generator, SerializationContext context) {
				generator.writeString(print.apply(value));
			}

		}).addDeserializer(type, new ValueDeserializer<>() {

			@Override
			public T deserialize(JsonParser parser, DeserializationContext context) {
				return parse.apply(parser.getString());
			}

		});
	}

}
