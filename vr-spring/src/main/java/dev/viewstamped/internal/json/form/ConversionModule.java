package dev.viewstamped.internal.json.form;

import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.ContextualKeyDeserializer;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.Serializers;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;

/**
 * Jackson module that applies each {@link Conversion} to values and to the keys of maps.
 * A value class may implement a collection, which Jackson looks up separately. The
 * serializers of modules that are added later take precedence.
 */
public final class ConversionModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	public ConversionModule() {
		super("viewstamped-conversions");
	}

	@Override
	public void setupModule(SetupContext context) {
		context.addSerializers(new Writers());
		context.addDeserializers(new Readers());
		context.addKeySerializers(new Serializers.Base() {

			@Override
			public @Nullable ValueSerializer<?> findSerializer(SerializationConfig config, JavaType type,
					BeanDescription.Supplier description, JsonFormat.Value format) {
				ConvertedType converted = ConvertedType.of(config, type);
				return (converted != null) ? new KeyWriter(converted) : null;
			}

		});
		context.addKeyDeserializers((type, config, _) -> {
			ConvertedType converted = ConvertedType.of(config, type);
			return (converted != null) ? new KeyReader(converted, null) : null;
		});
	}

	private static final class Writers extends Serializers.Base {

		@Override
		public @Nullable ValueSerializer<?> findSerializer(SerializationConfig config, JavaType type,
				BeanDescription.Supplier description, JsonFormat.Value format) {
			ConvertedType converted = ConvertedType.of(config, type);
			return (converted != null) ? converted.serializer() : null;
		}

		@Override
		public @Nullable ValueSerializer<?> findCollectionSerializer(SerializationConfig config, CollectionType type,
				BeanDescription.Supplier description, JsonFormat.Value format, TypeSerializer typeIds,
				ValueSerializer<Object> elements) {
			return findSerializer(config, type, description, format);
		}

		@Override
		public @Nullable ValueSerializer<?> findMapSerializer(SerializationConfig config, MapType type,
				BeanDescription.Supplier description, JsonFormat.Value format, ValueSerializer<Object> keys,
				TypeSerializer typeIds, ValueSerializer<Object> values) {
			return findSerializer(config, type, description, format);
		}

	}

	private static final class Readers implements Deserializers {

		@Override
		public @Nullable ValueDeserializer<?> findBeanDeserializer(JavaType type, DeserializationConfig config,
				BeanDescription.Supplier description) {
			ConvertedType converted = ConvertedType.of(config, type);
			return (converted != null) ? converted.deserializer() : null;
		}

		@Override
		public @Nullable ValueDeserializer<?> findCollectionDeserializer(CollectionType type,
				DeserializationConfig config, BeanDescription.Supplier description, TypeDeserializer typeIds,
				ValueDeserializer<?> elements) {
			return findBeanDeserializer(type, config, description);
		}

		@Override
		public @Nullable ValueDeserializer<?> findMapDeserializer(MapType type, DeserializationConfig config,
				BeanDescription.Supplier description, KeyDeserializer keys, TypeDeserializer typeIds,
				ValueDeserializer<?> values) {
			return findBeanDeserializer(type, config, description);
		}

		@Override
		public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
			return Conversion.find(type) != null;
		}

	}

	private static final class KeyWriter extends ValueSerializer<Object> {

		private final ConvertedType type;

		KeyWriter(ConvertedType type) {
			this.type = type;
		}

		@Override
		public void serialize(Object key, JsonGenerator generator, SerializationContext context) {
			Object stored = this.type.conversion().toStored().apply(key);
			ValueSerializer<Object> serializer = (stored != null) ? context.findKeySerializer(this.type.stored(), null)
					: context.findNullKeySerializer(this.type.stored(), null);
			serializer.serialize(stored, generator, context);
		}

	}

	private static final class KeyReader extends KeyDeserializer implements ContextualKeyDeserializer {

		private final ConvertedType type;

		private final @Nullable KeyDeserializer stored;

		KeyReader(ConvertedType type, @Nullable KeyDeserializer stored) {
			this.type = type;
			this.stored = stored;
		}

		@Override
		public KeyDeserializer createContextual(DeserializationContext context, @Nullable BeanProperty property) {
			return new KeyReader(this.type, context.findKeyDeserializer(this.type.stored(), property));
		}

		@Override
		public @Nullable Object deserializeKey(String text, DeserializationContext context) {
			return this.type.fromStored(Objects.requireNonNull(this.stored).deserializeKey(text, context), context);
		}

	}

}
