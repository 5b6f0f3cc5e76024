package dev.viewstamped.internal.json.direct;

import java.beans.ConstructorProperties;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.time.Month;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.json.form.Conversion;
import dev.viewstamped.internal.json.form.ConvertedType;
import dev.viewstamped.internal.json.form.ConvertingDeserializer;
import dev.viewstamped.internal.json.mapper.EnumKeyedMaps;
import dev.viewstamped.internal.json.mapper.ExactJson;
import dev.viewstamped.internal.json.mapper.InitializedCollection;
import dev.viewstamped.internal.json.mapper.NotDirectException;
import dev.viewstamped.internal.json.mapper.SingletonDeserializer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.jdk.CollectionDeserializer;
import tools.jackson.databind.deser.jdk.MapDeserializer;
import tools.jackson.databind.deser.jdk.StringCollectionDeserializer;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.AnnotatedWithParams;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Derives the {@link DirectCodec} for a type from the serializers and deserializers that
 * Jackson has built for it. Jackson thus remains the only definition of the format: it
 * decides on the names and order of properties, on constructors, and on the classes of
 * collections.
 */
public final class DirectCodecs {

	private static final List<String> JACKSON_ANNOTATION_PACKAGES = List.of("com.fasterxml.jackson.", "tools.jackson.",
			"java.beans.");

	/** Supported class annotations, which only select, name or order properties. */
	private static final Set<Class<?>> OF_CLASSES = Set.of(JsonIgnoreProperties.class, JsonInclude.class,
			JsonNaming.class, JsonPropertyOrder.class);

	/** The Jackson annotations that direct codecs support on members and parameters. */
	private static final Set<Class<?>> OF_MEMBERS = Set.of(ConstructorProperties.class, JsonAlias.class,
			JsonCreator.class, JsonIgnore.class, JsonInclude.class, JsonProperty.class);

	/** Limits the classes visited, because generic types can expand indefinitely. */
	private static final int MAX_CLASSES = 200;

	private final JsonMapper mapper;

	private final SerializationContext writing;

	private final DeserializationContext reading;

	private final Map<JavaType, ObjectCodec> objects = new HashMap<>();

	private int conversions;

	private DirectCodecs(JsonMapper mapper) {
		this.mapper = mapper;
		this.writing = mapper._serializationContext();
		this.reading = mapper._deserializationContext();
	}

	/**
	 * Return the codec for a type.
	 * @return the codec, or {@code null} if the type requires Jackson
	 */
	public static @Nullable DirectCodec find(JsonMapper mapper, JavaType type) {
		try {
			return ExactJson.isCustomized(mapper) ? null : new DirectCodecs(mapper).of(type);
		}
		catch (Exception _) {
			// Jackson handles the type, or reports what is wrong with it
			return null;
		}
	}

	private DirectCodec of(JavaType type) throws Exception {
		Class<?> raw = ClassUtils.resolvePrimitiveIfNecessary(type.getRawClass());
		DirectCodec scalar = (raw == String.class) ? new StringCodec(new DelegatingCodec(this.mapper, type))
				: (raw == Instant.class) ? new InstantCodec() : ScalarCodec.of(raw);
		if (scalar != null) {
			return scalar;
		}
		if (raw.isEnum()) {
			// Jackson writes a Month as its number
			return (raw != Month.class && hasOnly(raw, Set.of(), Set.of())) ? new EnumCodec(raw)
					: new DelegatingCodec(this.mapper, type);
		}
		if (Conversion.find(raw) != null) {
			NotDirectException.require(this.reading.findTypeDeserializer(type) == null);
			return ofConverted(this.reading.findNonContextualValueDeserializer(type));
		}
		if (type.isContainerType() || type.hasRawClass(Optional.class)) {
			return ofContainer(type);
		}
		if (this.reading.findTypeDeserializer(type) != null) {
			return ofSealed(type);
		}
		if (serializerOf(type) instanceof BeanSerializerBase) {
			return ofObject(type);
		}
		// DelegatingCodec reads only scalars, so it does not suit Object or JsonNode
		NotDirectException.require(raw != Object.class && !JsonNode.class.isAssignableFrom(raw));
		return new DelegatingCodec(this.mapper, type);
	}

	private DirectCodec ofConverted(ValueDeserializer<?> deserializer) throws Exception {
		// Only Jackson can tell a map from an object that wraps one
		if (deserializer instanceof ConvertingDeserializer converting && !converting.type().stored().isMapLikeType()
				&& ++this.conversions < MAX_CLASSES) {
			return new ConvertingCodec(converting.type().conversion(), of(converting.type().stored()));
		}
		throw new NotDirectException();
	}

	private ValueSerializer<?> serializerOf(JavaType type) {
		return this.writing.findPrimaryPropertySerializer(type, null);
	}

	private DirectCodec ofContainer(JavaType type) throws Exception {
		DirectCodec content = of(type.getContentType());
		if (type.hasRawClass(Optional.class)) {
			return new ContainerCodecs.OfOptional(content);
		}
		if (type.isArrayType()) {
			NotDirectException.require(!type.hasRawClass(char[].class));
			return new ContainerCodecs.OfArray(type.getContentType().getRawClass(),
					new ContainerCodecs.OfCollection(ArrayList::new, content));
		}
		NotDirectException.require(RoundTripCheck.isJdkClass(type.getRawClass()));
		if (!type.isMapLikeType()) {
			return new ContainerCodecs.OfCollection(
					factoryOf(type, Set.of(CollectionDeserializer.class, StringCollectionDeserializer.class)), content);
		}
		JavaType key = type.getKeyType();
		if (EnumKeyedMaps.appliesTo(type)) {
			return new ContainerCodecs.OfMap(LinkedHashMap::new, ofKey(key), content,
					(map) -> EnumKeyedMaps.arrange(map, key.getRawClass()));
		}
		return new ContainerCodecs.OfMap(factoryOf(type, Set.of(MapDeserializer.class)), ofKey(key), content,
				UnaryOperator.identity());
	}

	/**
	 * Return the factory for the collections or maps that Jackson fills.
	 */
	@SuppressWarnings("unchecked")
	private <C> Supplier<C> factoryOf(JavaType type, Set<Class<?>> deserializers) throws NotDirectException {
		ValueDeserializer<?> deserializer = this.reading.findRootValueDeserializer(type);
		NotDirectException.require(deserializers.contains(deserializer.getClass()));
		ValueInstantiator instantiator = ((ValueInstantiator.Gettable) deserializer).getValueInstantiator();
		NotDirectException.require(instantiator.canCreateUsingDefault() && !instantiator.canCreateUsingDelegate());
		// Threads may share this context, as Jackson uses it here only to report errors
		DeserializationContext context = this.reading;
		return () -> (C) instantiator.createUsingDefault(context);
	}

	private DirectCodec ofKey(JavaType type) throws Exception {
		DirectCodec codec = of(type);
		if (codec == ScalarCodec.LONG || codec == ScalarCodec.INTEGER) {
			return new ContainerCodecs.OfNumericKey(codec);
		}
		NotDirectException.require(codec instanceof StringCodec || codec instanceof EnumCodec || codec == ScalarCodec.ID
				|| codec == ScalarCodec.DATE);
		return codec;
	}

	private DirectCodec ofSealed(JavaType type) throws Exception {
		NotDirectException.require(type.isAbstract() && !type.hasGenericTypes());
		TypeDeserializer types = this.reading.findTypeDeserializer(type);
		List<SealedCodec.Subtype> subtypes = new ArrayList<>();
		for (Class<?> permitted : permittedBy(type.getRawClass())) {
			JavaType subtype = types.getTypeIdResolver().typeFromId(this.reading, permitted.getSimpleName());
			// Leave subtypes that are not plain beans (enums, singletons) to Jackson
			if (subtype != null && subtype.hasRawClass(permitted) && SingletonDeserializer.of(permitted) == null
					&& serializerOf(subtype) instanceof BeanSerializerBase) {
				subtypes.add(new SealedCodec.Subtype(permitted, permitted.getSimpleName(), ofObject(subtype)));
			}
		}
		return new SealedCodec(List.copyOf(subtypes));
	}

	private static List<Class<?>> permittedBy(Class<?> sealed) throws NotDirectException {
		NotDirectException.require(sealed.isSealed() && hasOnly(sealed, OF_CLASSES, OF_MEMBERS));
		List<Class<?>> classes = new ArrayList<>();
		for (Class<?> permitted : sealed.getPermittedSubclasses()) {
			if (!Modifier.isAbstract(permitted.getModifiers())) {
				classes.add(permitted);
			}
			else if (permitted.isSealed() && !permitted.isEnum()) {
				classes.addAll(permittedBy(permitted));
			}
		}
		return classes;
	}

	private ObjectCodec ofObject(JavaType type) throws Exception {
		ObjectCodec known = this.objects.get(type);
		if (known != null) {
			return known;
		}
		Class<?> raw = type.getRawClass();
		// Inner classes are excluded, because they need an enclosing instance
		NotDirectException.require(this.objects.size() < MAX_CLASSES && !RoundTripCheck.isJdkClass(raw)
				&& !ClassUtils.isInnerClass(raw) && hasOnly(raw, OF_CLASSES, OF_MEMBERS));
		if (!(this.reading.findNonContextualValueDeserializer(type) instanceof BeanDeserializer deserializer)) {
			throw new NotDirectException();
		}
		ObjectCodec codec = new ObjectCodec(raw, creatorOf(deserializer.getValueInstantiator()));
		this.objects.put(type, codec);
		Set<String> ignored = ignoredBy(raw);
		for (Iterator<PropertyWriter> properties = serializerOf(type).properties(); properties.hasNext();) {
			PropertyWriter written = properties.next();
			SettableBeanProperty read = deserializer.findProperty(written.getFullName());
			NotDirectException.require(read != null && !ignored.contains(read.getName()) && isSettable(read)
					&& read.getType().equals(written.getType()));
			boolean unboxed = read.getValueDeserializer() instanceof ConvertingDeserializer converting
					&& converting.type().isUnboxed();
			NotDirectException
				.require(unboxed == (ConvertedType.ofUnboxed(this.writing.getConfig(), written.getMember()) != null));
			codec.add(written, read, unboxed ? ofConverted(read.getValueDeserializer()) : of(read.getType()));
		}
		codec.complete();
		return codec;
	}

	private static Executable creatorOf(ValueInstantiator instantiator) throws NotDirectException {
		AnnotatedWithParams creator = instantiator.canCreateFromObjectWith() ? instantiator.getWithArgsCreator()
				: instantiator.getDefaultCreator();
		NotDirectException.require(creator != null && !instantiator.canCreateUsingDelegate());
		return (Executable) creator.getMember();
	}

	private static Set<String> ignoredBy(Class<?> type) {
		JsonIgnoreProperties annotation = AnnotatedElementUtils.findMergedAnnotation(type, JsonIgnoreProperties.class);
		return (annotation != null) ? Set.copyOf(Arrays.asList(annotation.value())) : Set.of();
	}

	/**
	 * Return whether a direct codec can set a property, unlike one filled via a getter.
	 */
	private static boolean isSettable(SettableBeanProperty property) {
		if (property instanceof InitializedCollection collection && collection.isFinalField()) {
			// The elements pass through a temporary collection of the declared type, so
			// allow only types that keep their order
			return Set.of(List.class, Set.class, Map.class, Collection.class)
				.contains(property.getType().getRawClass());
		}
		return !property.isIgnorable()
				&& (property.isCreatorProperty() || property.getMember() instanceof AnnotatedField
						|| (property.getMember() instanceof AnnotatedMethod method && method.getParameterCount() == 1));
	}

	/**
	 * Return whether a class and its supertypes have no annotations that affect Jackson,
	 * other than the given ones.
	 */
	private static boolean hasOnly(Class<?> type, Set<Class<?>> ofClasses, Set<Class<?>> ofMembers) {
		if (RoundTripCheck.isJdkClass(type)) {
			return true;
		}
		Stream<AnnotatedElement> members = Stream.concat(Arrays.stream(type.getDeclaredFields()),
				Stream
					.<Executable>concat(Arrays.stream(type.getDeclaredConstructors()),
							Arrays.stream(type.getDeclaredMethods()))
					.flatMap((member) -> Stream.concat(Stream.of(member), Arrays.stream(member.getParameters()))));
		return hasOnly(type, ofClasses) && members.allMatch((member) -> hasOnly(member, ofMembers))
				&& Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
					.allMatch((supertype) -> hasOnly(supertype, ofClasses, ofMembers));
	}

	private static boolean hasOnly(AnnotatedElement element, Set<Class<?>> allowed) {
		return Arrays.stream(element.getDeclaredAnnotations())
			.map(Annotation::annotationType)
			.allMatch((annotation) -> allowed.contains(annotation) || !affectsJackson(annotation));
	}

	private static boolean affectsJackson(Class<? extends Annotation> annotation) {
		return annotation.isAnnotationPresent(JacksonAnnotationsInside.class)
				|| JACKSON_ANNOTATION_PACKAGES.stream().anyMatch(annotation.getName()::startsWith);
	}

}
