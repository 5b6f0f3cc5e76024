package dev.viewstamped.internal.json.check;

import java.lang.reflect.Field;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonSubTypes;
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

import org.springframework.util.ReflectionUtils;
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

	/**
	 * Return whether a class or one of its known subtypes seems to have a discriminator,
	 * which the type ID must then be passed to. Jackson's names of the properties are not
	 * known yet, so the names of the fields are compared loosely.
	 */
	public static boolean isLikelyIn(Class<?> type, String name) {
		if (!type.isInterface() && RoundTripCheck.fieldsOf(type)
			.stream()
			.anyMatch((field) -> lettersOf(field.getName()).equalsIgnoreCase(lettersOf(name)))) {
			return true;
		}
		JsonSubTypes listed = type.getAnnotation(JsonSubTypes.class);
		Stream<Class<?>> subtypes = (listed != null) ? Stream.of(listed.value()).map(JsonSubTypes.Type::value)
				: Stream.ofNullable(type.getPermittedSubclasses()).flatMap(Stream::of);
		return subtypes
			.anyMatch((subtype) -> subtype != type && type.isAssignableFrom(subtype) && isLikelyIn(subtype, name));
	}

	private static String lettersOf(String name) {
		return name.replaceAll("[-_]", "");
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
			Field field = property.getName().equals(name)
					? ReflectionUtils.findField(description.getBeanClass(), property.getInternalName()) : null;
			if (field != null) {
				this.fields.add(field);
			}
		}
		return builder;
	}

	/** Return whether a field of a class that has been read is a discriminator. */
	boolean contains(Field field) {
		return !this.fields.isEmpty() && this.fields.contains(field);
	}

}
