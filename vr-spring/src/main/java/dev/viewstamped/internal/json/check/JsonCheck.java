package dev.viewstamped.internal.json.check;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Month;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.viewstamped.internal.json.form.ConvertingDeserializer;
import dev.viewstamped.internal.json.form.ValueClass;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.impl.TypeWrappedDeserializer;
import tools.jackson.databind.deser.jdk.CollectionDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

/**
 * Validates that Jackson can serialize and deserialize a type, as far as that is possible
 * without a value. Checks the type itself, its type arguments, its properties and its
 * permitted subclasses.
 */
public final class JsonCheck {

	/** The suggested fix for a type that Jackson cannot serialize or deserialize. */
	public static final String REMEDY = "Make it a record, or add Jackson annotations that describe how to write and read it. "
			+ "If you cannot change the type, use one of your own in its place, "
			+ "or register a serializer and a deserializer with a VrJsonMapperCustomizer";

	/** The suggested fix for a class of another library. */
	static final String FOREIGN_REMEDY = "Use a type of your own, a String or a collection of the JDK in its place, "
			+ "or register a serializer and a deserializer for it with a VrJsonMapperCustomizer";

	/** The suggested fix for Kotlin's {@code Result}. */
	public static final String KOTLIN_RESULT_REMEDY = "Use the type of the value itself. "
			+ "Let the handler throw its exception, and put runCatching around the call";

	/** The suggested fix for a type whose values are of other classes. */
	public static final String ABSTRACT_REMEDY = "Declare a concrete class, or a sealed type that permits the classes, "
			+ "or annotate the type with @JsonTypeInfo";

	private static final String MAP_KEY_REMEDY = "JSON stores the keys of a Map as strings. Give the class of the keys a "
			+ "@JsonValue method that returns a String, and a static @JsonCreator method that takes it. Or use a List of records";

	private static final String KOTLIN_RESULT = "kotlin.Result";

	/** Limits the types visited, because generic types can expand indefinitely. */
	private static final int MAX_TYPES = 1000;

	/** The fields of a date pattern whose text comes from the JDK's locale data. */
	private static final Pattern LOCALIZED_FIELD = Pattern.compile("[zvEaBG]|([MLQqec])\\1\\1");

	private final JsonMapper mapper;

	private final Set<JavaType> visited = new HashSet<>();

	private boolean foundObject;

	private @Nullable Class<?> refused;

	private String remedy = REMEDY;

	public JsonCheck(JsonMapper mapper) {
		this.mapper = mapper;
	}

	/**
	 * Return whether a type or any part of it is declared as {@code Object}.
	 */
	public boolean findsObjectIn(JavaType type) {
		problemAt("", type);
		return this.foundObject;
	}

	/**
	 * Return a description of why Jackson cannot handle a type, or {@code null} if it
	 * can.
	 */
	public @Nullable String problemWith(JavaType type) {
		Problem problem = find(type);
		return (problem != null) ? problem.toString() : null;
	}

	public String remedy() {
		String name = (this.refused != null) ? this.refused.getName() : "";
		if (name.equals(KOTLIN_RESULT)) {
			return KOTLIN_RESULT_REMEDY;
		}
		return name.matches("org\\.springframework\\.data\\.domain\\.(Page|Slice).*")
				? "In place of a Pageable, use a PageRequest, or a cursor and a limit. "
						+ "In place of a Page or Slice, use a CursorPage, a List or a record of your own"
				: this.remedy;
	}

	/** Return the properties that Jackson reads for a class. */
	public static List<SettableBeanProperty> propertiesOf(JsonMapper mapper, Class<?> type) {
		List<SettableBeanProperty> properties = new ArrayList<>();
		if (mapper._deserializationContext()
			.findRootValueDeserializer(mapper.constructType(type)) instanceof BeanDeserializerBase bean) {
			bean.properties().forEachRemaining(properties::add);
		}
		return properties;
	}

	/** Return whether Jackson itself matches the properties of a class by their names. */
	public static boolean isReadByName(JsonMapper mapper, Class<?> type) {
		return mapper._deserializationContext()
			.findNonContextualValueDeserializer(mapper.constructType(type)) instanceof BeanDeserializerBase bean
				&& !bean.getValueInstantiator().canCreateUsingDelegate();
	}

	/** Return whether Jackson writes a property for a class. */
	public static boolean writes(JsonMapper mapper, Class<?> type, String property) {
		Set<String> names = new HashSet<>();
		mapper._serializationContext()
			.findValueSerializer(type)
			.properties()
			.forEachRemaining((it) -> names.add(it.getName()));
		return names.contains(property);
	}

	/** Return the suggested fix for a failure of Jackson. */
	public static String remedyFor(Exception failure) {
		String message = String.valueOf(failure.getMessage());
		if (message.contains(SubtypeNames.CLASH)) {
			return SubtypeNames.REMEDY;
		}
		return message.contains("Key deserializer") ? MAP_KEY_REMEDY : REMEDY;
	}

	private @Nullable Problem find(JavaType type) {
		Problem problem = inspect(type);
		if (problem != null && this.refused == null) {
			this.refused = type.getRawClass();
		}
		return problem;
	}

	private @Nullable Problem inspect(JavaType type) {
		if (type.getRawClass().getName().equals(KOTLIN_RESULT)) {
			return new Problem("", "kotlin.Result does not keep the type of its value or exception in JSON");
		}
		if (type.hasRawClass(Object.class)) {
			this.remedy = ABSTRACT_REMEDY;
			return new Problem("", "Object is not specific enough to be read from JSON");
		}
		if (!this.visited.add(type) || this.visited.size() > MAX_TYPES) {
			return null;
		}
		if (type.hasRawClass(IdentityHashMap.class) || type.hasRawClass(WeakHashMap.class)) {
			return new Problem("", "%s depends on the identity of its keys, which JSON does not preserve"
				.formatted(type.getRawClass().getName()));
		}
		JavaType content = type.getContentType();
		// Guava's module describes a row of a Table as a Table, which it cannot read
		if (content != null && content.isMapLikeType() && !content.isTypeOrSubTypeOf(Map.class)
				&& type.isTypeOrSubTypeOf(content.getRawClass())) {
			content = content.getContentType();
		}
		Problem inside = (content != null) ? problemAt("[]", content) : null;
		if (inside != null) {
			return inside;
		}
		try {
			this.mapper._serializationContext().findRootValueSerializer(type);
			return problemWithReading(type, this.mapper._deserializationContext().findRootValueDeserializer(type));
		}
		catch (JacksonException | IllegalArgumentException ex) {
			this.remedy = remedyFor(ex);
			String message = (ex instanceof JacksonException jackson) ? jackson.getOriginalMessage() : ex.getMessage();
			return new Problem("",
					"%s cannot be written to and read from JSON: %s".formatted(type.toCanonical(), message));
		}
	}

	private @Nullable Problem problemAt(String step, JavaType type) {
		this.foundObject |= type.hasRawClass(Object.class);
		Problem problem = type.hasRawClass(Object.class) ? null : find(type);
		return (problem != null) ? problem.below(step) : null;
	}

	private @Nullable Problem problemWithProperties(BeanDeserializerBase bean) {
		for (Field field : RoundTripCheck.fieldsOf(bean.handledType())) {
			if (field.getType().getName().equals("kotlin.Lazy")) {
				return new Problem(field.getName().replace("$delegate", ""),
						"a lazy property cannot be stored. Annotate it with @delegate:Transient");
			}
		}
		for (Iterator<SettableBeanProperty> properties = bean.properties(); properties.hasNext();) {
			SettableBeanProperty property = properties.next();
			boolean customized = property.getAnnotation(JsonDeserialize.class) != null
					|| property.getAnnotation(JsonTypeInfo.class) != null;
			Problem problem = property.isIgnorable() ? null : problemWithFormat(property);
			if (problem == null && !customized && !property.isIgnorable()) {
				problem = problemOf(property);
			}
			if (problem != null) {
				return problem;
			}
		}
		return null;
	}

	/** Refuse a format of a time that another JDK or Jackson may be unable to read. */
	private @Nullable Problem problemWithFormat(SettableBeanProperty property) {
		JavaType type = property.getType();
		while (type.getContentType() != null && !type.getContentType().isTypeOrSubTypeOf(type.getRawClass())) {
			type = type.getContentType();
		}
		JsonFormat.Value format = property.findPropertyFormat(this.mapper.deserializationConfig(), type.getRawClass());
		if (type.hasRawClass(Month.class) && (format.getShape().isNumeric() || format.getShape().isStructured())) {
			this.remedy = "Remove that shape from its @JsonFormat. Without one, a Month is stored as a number";
			return new Problem(property.getName(), "Jackson cannot read a Month with the shape " + format.getShape());
		}
		boolean time = Stream.of(TemporalAccessor.class, Date.class, Calendar.class).anyMatch(type::isTypeOrSubTypeOf);
		if (time && LOCALIZED_FIELD.matcher(format.getPattern().replaceAll("'[^']*'", " ")).find()) {
			this.remedy = "Use only numeric fields, with VV or XXX for a zone, or remove the pattern. "
					+ "If values are already stored, declare the property as a String, which reads them";
			return new Problem(property.getName(),
					"the pattern '%s' writes names that another JDK may be unable to read"
						.formatted(format.getPattern()));
		}
		return null;
	}

	/**
	 * Check that Jackson can deserialize a property. If it is a constructor parameter of
	 * an abstract collection type, Jackson must know an implementation of that type.
	 */
	private @Nullable Problem problemOf(SettableBeanProperty property) {
		if (property.getValueDeserializer() instanceof ConvertingDeserializer converting) {
			return problemAt(property.getName(),
					converting.type().isUnboxed() ? converting.type().stored() : property.getType());
		}
		JavaType type = property.getType();
		if (property.isCreatorProperty() && type.isContainerType() && type.isAbstract()
				&& !property.hasValueTypeDeserializer()
				&& property.getValueDeserializer() instanceof ValueInstantiator.Gettable container
				&& container.getValueInstantiator() != null && !container.getValueInstantiator().canInstantiate()) {
			return new Problem(property.getName(), abstractTypeProblem(type));
		}
		return problemAt(property.getName(), type);
	}

	private String abstractTypeProblem(JavaType type) {
		this.remedy = ForeignClasses.of(this.mapper).isForeign(type.getRawClass())
				&& !RoundTripCheck.isJdkClass(type.getRawClass()) ? FOREIGN_REMEDY : ABSTRACT_REMEDY;
		return "%s is abstract and cannot be read from JSON".formatted(type.getRawClass().getName());
	}

	private @Nullable Problem problemWithReading(JavaType type, ValueDeserializer<?> deserializer) {
		ValueDeserializer<?> untyped = this.mapper._deserializationContext().findNonContextualValueDeserializer(type);
		if (untyped instanceof UnstorableClasses.Refusal refusal) {
			this.remedy = FOREIGN_REMEDY;
			return new Problem("", refusal.reason);
		}
		// Kotlin's UIntArray and its kin are value classes without a conversion
		if (untyped instanceof CollectionDeserializer && ValueClass.of(type.getRawClass()) != null) {
			this.remedy = FOREIGN_REMEDY;
			return new Problem("", type.getRawClass().getName() + " is an array that cannot be read from JSON");
		}
		if (untyped instanceof ConvertingDeserializer converting) {
			return problemAt("", converting.type().stored());
		}
		if (type.getRawClass().isSealed() && !type.isEnumType() && deserializer instanceof TypeWrappedDeserializer) {
			for (Class<?> permitted : type.getRawClass().getPermittedSubclasses()) {
				boolean concrete = permitted.isSealed() || !Modifier.isAbstract(permitted.getModifiers());
				Problem problem = concrete ? problemAt(permitted.getSimpleName(), this.mapper.constructType(permitted))
						: null;
				if (problem != null) {
					return problem;
				}
			}
		}
		if (deserializer instanceof TypeWrappedDeserializer && type.isConcrete()
				&& untyped instanceof BeanDeserializerBase bean) {
			return problemWithProperties(bean);
		}
		if (deserializer instanceof AbstractDeserializer) {
			return new Problem("", abstractTypeProblem(type));
		}
		if (deserializer instanceof BeanDeserializerBase bean && !canInstantiate(type, bean.getValueInstantiator())) {
			return new Problem("", "%s cannot be read from JSON because it has no usable constructor%s"
				.formatted(type.getRawClass().getName(), missingNames(type.getRawClass())));
		}
		return (deserializer instanceof BeanDeserializerBase bean) ? problemWithProperties(bean) : null;
	}

	/** Return whether Jackson can create the type from the JSON form that it writes. */
	private boolean canInstantiate(JavaType type, ValueInstantiator instantiator) {
		boolean fromObject = instantiator.canCreateUsingDefault() || instantiator.canCreateFromObjectWith()
				|| instantiator.canCreateUsingDelegate();
		return fromObject || (instantiator.canInstantiate()
				&& !(this.mapper._serializationContext().findRootValueSerializer(type) instanceof BeanSerializerBase));
	}

	/**
	 * Return a hint to append to a problem if the class's constructor parameter names are
	 * unavailable.
	 */
	public static String missingNames(Class<?> type) {
		boolean missing = Arrays.stream(type.getDeclaredConstructors())
			.flatMap((constructor) -> Arrays.stream(constructor.getParameters()))
			.anyMatch((parameter) -> !parameter.isNamePresent());
		return missing ? ": it was compiled without -parameters" : "";
	}

	/**
	 * A problem with a type or with a part of it.
	 *
	 * @param path the path to the part, or empty for the type itself
	 * @param reason what is wrong
	 */
	private record Problem(String path, String reason) {

		Problem below(String step) {
			String separator = (step.isEmpty() || this.path.isEmpty() || this.path.startsWith("[")) ? "" : ".";
			return new Problem(step + separator + this.path, this.reason);
		}

		@Override
		public String toString() {
			return this.path.isEmpty() ? this.reason : "at " + this.path + ": " + this.reason;
		}

	}

}
