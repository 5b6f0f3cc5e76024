package dev.viewstamped.internal.json.check;

import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

/**
 * Lists the objects that a serializer leaves to Jackson, such as the keys and values of
 * another library's collection. It runs a copy of the mapper that collects these objects
 * instead of writing them.
 */
final class NestedObjects {

	private final ObjectWriter writer;

	/**
	 * Create an instance.
	 * @param selected the classes to collect, in addition to those written as beans
	 */
	NestedObjects(JsonMapper mapper, Predicate<Class<?>> selected) {
		ValueSerializerModifier modifier = new ValueSerializerModifier() {

			@Override
			public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier description,
					ValueSerializer<?> serializer) {
				return (serializer instanceof BeanSerializerBase || selected.test(description.getBeanClass()))
						? new Collector(JsonGenerator::writeNull) : serializer;
			}

			@Override
			public ValueSerializer<?> modifyKeySerializer(SerializationConfig config, JavaType type,
					BeanDescription.Supplier description, ValueSerializer<?> serializer) {
				return selected.test(type.getRawClass()) ? new Collector((generator) -> generator.writeName(""))
						: serializer;
			}

		};
		this.writer = mapper.rebuild()
			.addModule(new SimpleModule("viewstamped-nested").setSerializerModifier(modifier))
			.build()
			.writer();
	}

	List<Object> in(Object container) {
		List<Object> objects = new ArrayList<>();
		Consumer<Object> sink = objects::add;
		this.writer.withAttribute(Collector.class, sink).writeValue(OutputStream.nullOutputStream(), container);
		return objects;
	}

	private static final class Collector extends ValueSerializer<Object> {

		private final Consumer<JsonGenerator> placeholder;

		Collector(Consumer<JsonGenerator> placeholder) {
			this.placeholder = placeholder;
		}

		@Override
		@SuppressWarnings("unchecked")
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			((Consumer<Object>) context.getAttribute(Collector.class)).accept(value);
			this.placeholder.accept(generator);
		}

		@Override
		public void serializeWithType(Object value, JsonGenerator generator, SerializationContext context,
				TypeSerializer typeIds) {
			serialize(value, generator, context);
		}

	}

}
