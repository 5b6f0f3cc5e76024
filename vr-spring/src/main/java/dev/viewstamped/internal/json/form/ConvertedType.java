package dev.viewstamped.internal.json.form;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.AnnotatedParameter;

import org.springframework.core.KotlinDetector;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * A {@link Conversion} with the type arguments of the place where Jackson applies it.
 *
 * @param raw the class of the values in that place
 * @param conversion the conversion
 * @param stored the type whose JSON is stored
 * @param isUnboxed whether the place is an {@link Unboxed} property
 */
public record ConvertedType(Class<?> raw, Conversion conversion, JavaType stored, boolean isUnboxed) {

	static @Nullable ConvertedType of(MapperConfig<?> config, JavaType type) {
		Conversion conversion = Conversion.find(type.getRawClass());
		return (conversion != null) ? new ConvertedType(type.getRawClass(), conversion,
				conversion.storedType(type, config.getTypeFactory()), false) : null;
	}

	/** Return the conversion for the field, accessor or parameter of a property. */
	public static @Nullable ConvertedType ofUnboxed(MapperConfig<?> config, Annotated member) {
		Field field = kotlinFieldOf(member);
		// An unwrapped property has no value of its own in the JSON
		Unboxed unboxed = (field != null && config.getAnnotationIntrospector()
			.findUnwrappingNameTransformer(config, (AnnotatedMember) member) == null) ? Unboxed.in(field) : null;
		return (field != null && unboxed != null) ? new ConvertedType(field.getType(), unboxed.conversion(),
				config.getTypeFactory().constructType(unboxed.type()), true) : null;
	}

	public ValueSerializer<Object> serializer() {
		return new ConvertingSerializer(this, null, null);
	}

	public ValueDeserializer<Object> deserializer() {
		return new ConvertingDeserializer(this, null);
	}

	@Nullable Object fromStored(@Nullable Object read, DeserializationContext context) {
		try {
			return (read != null) ? this.conversion.fromStored().apply(read) : null;
		}
		catch (RuntimeException ex) {
			return context.handleInstantiationProblem(this.raw, read, ex);
		}
	}

	/** Return the field behind a member of a Kotlin class, or else {@code null}. */
	public static @Nullable Field kotlinFieldOf(Annotated member) {
		if (!(member instanceof AnnotatedMember declared)
				|| !KotlinDetector.isKotlinType(declared.getDeclaringClass())) {
			return null;
		}
		return switch (declared) {
			case AnnotatedParameter parameter -> {
				Executable creator = (Executable) parameter.getMember();
				yield ReflectionUtils.findField(creator.getDeclaringClass(),
						creator.getParameters()[parameter.getIndex()].getName(), parameter.getRawType());
			}
			case AnnotatedMethod method when method.getName().matches("[gs]et.+") -> {
				String name = method.getName().substring("get".length()).split("-")[0];
				yield ReflectionUtils.findField(method.getDeclaringClass(), StringUtils.uncapitalize(name),
						(method.getParameterCount() == 1) ? method.getRawParameterType(0) : method.getRawType());
			}
			case AnnotatedField field -> field.getAnnotated();
			default -> null;
		};
	}

}
