package dev.viewstamped.internal.json.check;

import java.lang.reflect.Field;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

import org.springframework.util.StringUtils;

/**
 * Tracks the properties that have the name of their class's type ID, as in an OpenAPI
 * model. Only the type ID is stored. Reading it sets such a property, and a class without
 * one ignores it.
 */
public final class Discriminators extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	private final transient Set<Field> fields = ConcurrentHashMap.newKeySet();

	static Discriminators of(MapperConfig<?> config) {
		return (Discriminators) Objects.requireNonNull(config.getAttributes().getAttribute(Discriminators.class));
	}

	/** Return the name of the type ID, if it is written among a class's properties. */
	public static @Nullable String nameIn(MapperConfig<?> config, Annotated type) {
		JsonTypeInfo.Value typeId = config.getAnnotationIntrospector().findPolymorphicTypeInfo(config, type);
		if (typeId == null || typeId.getInclusionType() != JsonTypeInfo.As.PROPERTY || !typeId.getIdVisible()) {
			return null;
		}
		return StringUtils.hasLength(typeId.getPropertyName()) ? typeId.getPropertyName()
				: typeId.getIdType().getDefaultPropertyName();
	}

	@Override
	public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier description,
			BeanDeserializerBuilder builder) {
		String name = nameIn(config, description.getClassInfo());
		if (name != null && !builder.hasProperty(PropertyName.construct(name))) {
			builder.addIgnorable(name);
		}
		for (BeanPropertyDefinition property : description.get().findProperties()) {
			if (property.getName().equals(name) && property.hasField()) {
				this.fields.add(property.getField().getAnnotated());
			}
		}
		return builder;
	}

	/** Return whether a field of a class that has been read is a discriminator. */
	boolean contains(Field field) {
		return !this.fields.isEmpty() && this.fields.contains(field);
	}

}
