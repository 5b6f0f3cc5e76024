package dev.viewstamped.internal.json.check;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.internal.support.FrameworkClasses;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * The classes whose source the application cannot change. Such a class is
 * <em>trusted</em> if the application has registered a serializer and a deserializer for
 * it. Its JSON then defines its state, and its private fields do not count.
 */
public final class ForeignClasses {

	/** Protobuf generates its messages into the application's packages. */
	private static final String PROTOBUF_INTERFACES = "com.google.protobuf.Message";

	private final FrameworkClasses frameworks;

	private final Supplier<JsonMapper> mapper;

	private final @Nullable Supplier<JsonMapper> uncustomized;

	private final Map<Class<?>, Boolean> trusted = new ConcurrentHashMap<>();

	private final Map<Class<?>, Boolean> foreign = new ConcurrentHashMap<>();

	private final Supplier<NestedObjects> nested;

	/**
	 * Create an instance.
	 * @param mapper the mapper that has this instance as an attribute
	 * @param uncustomized the same without customizers, or {@code null} if it has none
	 */
	public ForeignClasses(FrameworkClasses frameworks, Supplier<JsonMapper> mapper,
			@Nullable Supplier<JsonMapper> uncustomized) {
		this.frameworks = frameworks;
		this.mapper = mapper;
		this.uncustomized = uncustomized;
		// JSON does not record the type of a number or a time that is declared as Object
		this.nested = SingletonSupplier.of(() -> new NestedObjects(mapper.get(), (type) -> !isForeign(type)
				|| (BeanUtils.isSimpleValueType(type) && type != String.class && !isTrusted(type))))::obtain;
	}

	public static ForeignClasses of(JsonMapper mapper) {
		return of(mapper.deserializationConfig());
	}

	public static ForeignClasses of(MapperConfig<?> config) {
		return (ForeignClasses) Objects.requireNonNull(config.getAttributes().getAttribute(ForeignClasses.class));
	}

	boolean isForeign(Class<?> type) {
		return this.foreign.computeIfAbsent(type,
				(_) -> !this.frameworks.isApplication(type) || isProtobufMessage(type));
	}

	static boolean isProtobufMessage(Class<?> type) {
		return ClassUtils.getAllInterfacesForClassAsSet(type)
			.stream()
			.anyMatch((implemented) -> implemented.getName().startsWith(PROTOBUF_INTERFACES));
	}

	/** Return whether a class belongs to the JDK, Kotlin's standard library or Spring. */
	public boolean isPlatform(Class<?> type) {
		return RoundTripCheck.isJdkClass(type) || type.getName().startsWith("kotlin.")
				|| this.frameworks.contains(type);
	}

	public boolean isTrusted(Class<?> type) {
		return this.uncustomized != null && this.trusted.computeIfAbsent(type, this::hasRegisteredForm);
	}

	/** A deserializer is often registered for a supertype, such as an interface. */
	private boolean hasRegisteredForm(Class<?> type) {
		Stream<Class<?>> supertypes = Stream.concat(
				Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass),
				ClassUtils.getAllInterfacesForClassAsSet(type).stream());
		return isForeign(type) && isRegistered(type, ForeignClasses::serializerOf)
				&& supertypes.anyMatch((supertype) -> isRegistered(supertype, ForeignClasses::deserializerOf));
	}

	private boolean isRegistered(Class<?> type, BiFunction<JsonMapper, Class<?>, Object> lookup) {
		Class<?> found = classOf(() -> lookup.apply(this.mapper.get(), type));
		return found != null && !BeanSerializerBase.class.isAssignableFrom(found)
				&& !BeanDeserializerBase.class.isAssignableFrom(found)
				&& found != classOf(() -> lookup.apply(Objects.requireNonNull(this.uncustomized).get(), type));
	}

	private static @Nullable Class<?> classOf(Supplier<Object> lookup) {
		try {
			return lookup.get().getClass();
		}
		catch (JacksonException | IllegalArgumentException _) {
			return null;
		}
	}

	private static Object serializerOf(JsonMapper mapper, Class<?> type) {
		ValueSerializer<?> serializer = mapper._serializationContext().findValueSerializer(type);
		return Objects.requireNonNullElse(serializer.getDelegatee(), serializer);
	}

	private static Object deserializerOf(JsonMapper mapper, Class<?> type) {
		ValueDeserializer<?> deserializer = mapper._deserializationContext()
			.findNonContextualValueDeserializer(mapper.constructType(type));
		return Objects.requireNonNullElse(deserializer.getDelegatee(), deserializer);
	}

	boolean haveSameJson(Object first, Object second) {
		return Arrays.equals(this.mapper.get().writeValueAsBytes(first), this.mapper.get().writeValueAsBytes(second));
	}

	/**
	 * Return the objects that the serializer of a trusted object leaves to Jackson, such
	 * as the elements of a collection. They are not trusted themselves.
	 */
	List<Object> objectsIn(Object trustedObject) {
		return this.nested.get().in(trustedObject);
	}

}
