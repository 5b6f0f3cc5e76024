package com.example.values;

import dev.viewstamped.autoconfigure.VrJsonMapperCustomizer;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class JsonConfiguration {

	@Bean
	VrJsonMapperCustomizer ibans() {
		SimpleModule module = new SimpleModule().addSerializer(Iban.class, ToStringSerializer.instance)
			.addDeserializer(Iban.class, new ValueDeserializer<>() {

				@Override
				public Iban deserialize(JsonParser parser, DeserializationContext context) {
					return Iban.parse(parser.getString());
				}

			});
		return (builder) -> builder.addModule(module);
	}

}
