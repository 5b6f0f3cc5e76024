package dev.viewstamped.internal.service.json;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.Assert;

/**
 * Factory for the fast-path {@link PlainType JSON codecs} of scalars and of simple
 * records without Jackson annotations.
 */
final class PlainTypes {

	private static final List<String> JACKSON_ANNOTATION_PACKAGES = List.of("com.fasterxml.jackson.", "tools.jackson.",
			"java.beans.");

	private final JsonMapper mapper;

	PlainTypes(JsonMapper mapper) {
		this.mapper = mapper;
	}

	/**
	 * Return the fast-path codec for a class.
	 * @return the codec, or {@code null} if the class requires Jackson
	 */
	@Nullable PlainType of(Class<?> type) {
		return ExactJson.isCustomized(this.mapper) ? null : of(type, List.of());
	}

	private @Nullable PlainType of(Class<?> type, List<Class<?>> enclosing) {
		PlainType scalar = (type == byte[].class) ? new PlainBytes() : PlainScalar.of(type);
		if (scalar != null || !(type.isRecord() || type.isEnum()) || enclosing.contains(type) || isAnnotated(type)) {
			return scalar;
		}
		return type.isEnum() ? PlainScalar.ofEnum(type)
				: recordOf(type, Stream.concat(enclosing.stream(), Stream.of(type)).toList());
	}

	private @Nullable PlainRecord recordOf(Class<?> type, List<Class<?>> enclosing) {
		List<Field> fields = Arrays.stream(type.getRecordComponents()).map(RecordAccess::field).toList();
		List<PlainRecord.Property> properties = new ArrayList<>();
		try {
			for (PropertyWriter written : writtenProperties(this.mapper.constructType(type))) {
				int index = fields.indexOf(written.getMember().getMember());
				PlainType component = (index >= 0) ? of(fields.get(index).getType(), enclosing) : null;
				if (component == null || PlainString.bytesOf(written.getName()) == null) {
					return null;
				}
				properties.add(new PlainRecord.Property(written.getName(), component,
						!fields.get(index).getType().isPrimitive(), index));
			}
			return (properties.size() == fields.size()) ? new PlainRecord(new RecordAccess(type), properties) : null;
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			// Fall back to Jackson, which reports any problem with the type
			return null;
		}
	}

	/**
	 * Return the properties that Jackson serializes, in its order.
	 * @throws IllegalArgumentException if Jackson does not serialize the type as an
	 * object
	 */
	List<PropertyWriter> writtenProperties(JavaType type) {
		ValueSerializer<?> serializer = this.mapper._serializationContext().findPrimaryPropertySerializer(type, null);
		Assert.isInstanceOf(BeanSerializerBase.class, serializer);
		List<PropertyWriter> properties = new ArrayList<>();
		serializer.properties().forEachRemaining(properties::add);
		return properties;
	}

	/**
	 * Return whether the class, its members or its supertypes have annotations that
	 * affect Jackson.
	 */
	static boolean isAnnotated(Class<?> type) {
		Stream<AnnotatedElement> constructors = Arrays.stream(type.getDeclaredConstructors())
			.flatMap(PlainTypes::withParameters);
		return Stream
			.of(Stream.<AnnotatedElement>of(type), Arrays.stream(type.getDeclaredFields()),
					Arrays.stream(type.getDeclaredMethods()), Arrays.stream(type.getMethods()), constructors)
			.flatMap((elements) -> elements)
			.flatMap((element) -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).stream())
			.map(MergedAnnotation::getType)
			.anyMatch((annotation) -> JACKSON_ANNOTATION_PACKAGES.stream().anyMatch(annotation.getName()::startsWith));
	}

	private static Stream<AnnotatedElement> withParameters(Constructor<?> constructor) {
		return Stream.concat(Stream.of(constructor), Arrays.stream(constructor.getParameters()));
	}

}
