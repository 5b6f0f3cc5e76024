package dev.viewstamped.internal.json;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.viewstamped.internal.json.check.JsonCheck;
import dev.viewstamped.internal.json.mapper.SkippedProperties;
import dev.viewstamped.internal.json.mapper.UnknownProperties;
import dev.viewstamped.internal.json.mapper.UnknownPropertyHandler;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.MethodParameter;
import org.springframework.core.Nullness;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Collects the properties that one read has skipped, and finds those that may have been
 * renamed: their object also lacks a property that its class declares.
 */
final class UnreadProperties extends UnknownPropertyHandler {

	private final JsonMapper mapper;

	private final Set<Unread> unread = new LinkedHashSet<>();

	private UnreadProperties(JsonMapper mapper) {
		this.mapper = mapper;
	}

	/**
	 * Read a value, unless it seems to have a renamed property.
	 * @param read reads the JSON with the given reader
	 * @param stored supplies the same JSON as a tree
	 * @throws RenamedPropertyException if the value would lack that property's data
	 */
	static @Nullable Object read(JsonMapper mapper, ObjectReader reader, Function<ObjectReader, @Nullable Object> read,
			Supplier<JsonNode> stored) {
		UnreadProperties collector = new UnreadProperties(mapper);
		return collector.check(read.apply(reader.withHandler(collector)), stored);
	}

	/** Variant for JSON that can be read again, as unwrapped properties need. */
	static @Nullable Object read(JsonMapper mapper, ObjectReader reader, byte[] bytes, int start, int end) {
		Supplier<JsonNode> stored = () -> mapper.readTree(bytes, start, end - start);
		try {
			return read(mapper, SkippedProperties.failing(reader), (it) -> it.readValue(bytes, start, end - start),
					stored);
		}
		catch (MismatchedInputException _) {
			UnreadProperties collector = new UnreadProperties(mapper);
			Object value = reader.withHandler(collector).readValue(bytes, start, end - start);
			SkippedProperties.in(stored.get(), reader)
				.forEach((name, type) -> collector.unread.add(new Unread(type, name, collector.flattened(type))));
			return collector.check(value, stored);
		}
	}

	/** Return the properties of a class, and those that it unwraps. */
	private List<SettableBeanProperty> flattened(Class<?> type) {
		List<SettableBeanProperty> declared = new ArrayList<>(JsonCheck.propertiesOf(this.mapper, type));
		ReflectionUtils.doWithFields(type, (field) -> {
			JsonUnwrapped unwrapped = field.getAnnotation(JsonUnwrapped.class);
			flattened(field.getType()).forEach((property) -> declared
				.add(property.withSimpleName(unwrapped.prefix() + property.getName() + unwrapped.suffix())));
		}, (field) -> field.isAnnotationPresent(JsonUnwrapped.class) && field.getType() != type);
		return declared;
	}

	private @Nullable Object check(@Nullable Object value, Supplier<JsonNode> stored) {
		for (Rename rename : renames(value, stored)) {
			if (rename.suspected()) {
				throw new RenamedPropertyException(rename.type(), rename.stored(), rename.declared());
			}
		}
		return value;
	}

	static List<Rename> renamesIn(JsonMapper mapper, ObjectReader reader, byte[] json) {
		UnreadProperties collector = new UnreadProperties(mapper);
		return collector.renames(reader.withHandler(collector).readValue(json), () -> mapper.readTree(json));
	}

	@Override
	protected void onUnknown(String name, JsonParser parser, ValueDeserializer<?> deserializer,
			DeserializationContext context) {
		if (!parser.hasToken(JsonToken.VALUE_NULL) && deserializer instanceof BeanDeserializerBase bean) {
			List<SettableBeanProperty> declared = new ArrayList<>();
			bean.properties().forEachRemaining(declared::add);
			this.unread.add(new Unread(bean.handledType(), name, declared));
		}
	}

	/**
	 * Jackson does not tell which object had a property. So count the objects in the
	 * stored JSON and in that of the value. Those of other classes are in both, as are
	 * those whose class writes a property that it does not read.
	 */
	private List<Rename> renames(@Nullable Object value, Supplier<JsonNode> json) {
		if (this.unread.isEmpty()) {
			return List.of();
		}
		List<JsonNode> stored = objectsIn(json.get());
		Supplier<List<JsonNode>> written = SingletonSupplier.of(() -> objectsOf(value))::obtain;
		List<Rename> renames = new ArrayList<>();
		for (Unread found : this.unread) {
			for (SettableBeanProperty property : found.declared()) {
				List<String> names = namesOf(property);
				Predicate<JsonNode> lacks = (object) -> object.hasNonNull(found.name())
						&& names.stream().noneMatch(object::has);
				List<JsonNode> lacking = stored.stream().filter(lacks).toList();
				if (!lacking.isEmpty() && lacking.size() > written.get().stream().filter(lacks).count()
						&& !valuesOf(found.name(), written.get()).equals(valuesOf(found.name(), stored))) {
					boolean suspected = (written.get().isEmpty()
							|| countEmpty(written.get(), names) > countEmpty(stored, names)) && !isOptional(property)
							&& lacking.stream().anyMatch((object) -> reads(property, object.get(found.name())));
					renames.add(new Rename(found.type(), found.name(), property.getName(), suspected));
				}
			}
		}
		return List.copyOf(renames);
	}

	/** Nothing is lost of a property that its class computes again. */
	private static List<String> valuesOf(String name, List<JsonNode> objects) {
		return objects.stream()
			.filter((object) -> object.hasNonNull(name))
			.map((object) -> object.get(name).toString())
			.sorted()
			.toList();
	}

	private List<JsonNode> objectsOf(@Nullable Object value) {
		try {
			return objectsIn(this.mapper.valueToTree(value));
		}
		catch (JacksonException _) {
			// The class cannot do without what the JSON lacks, so that has no default
			return List.of();
		}
	}

	private static List<JsonNode> objectsIn(JsonNode root) {
		List<JsonNode> containers = new ArrayList<>(List.of(root));
		for (int i = 0; i < containers.size(); i++) {
			containers.get(i).valueStream().filter(JsonNode::isContainer).forEach(containers::add);
		}
		return containers.stream().filter(JsonNode::isObject).toList();
	}

	private List<String> namesOf(SettableBeanProperty property) {
		return Stream
			.concat(Stream.of(property.getName()),
					property.findAliases(this.mapper.deserializationConfig()).stream().map(PropertyName::getSimpleName))
			.toList();
	}

	/**
	 * Count the objects in which a property has the value that it has without a default.
	 */
	private static long countEmpty(List<JsonNode> objects, List<String> names) {
		return objects.stream()
			.filter((object) -> names.stream().map(object::path).anyMatch(UnknownProperties::isEmpty))
			.count();
	}

	private static boolean isOptional(SettableBeanProperty property) {
		JsonInclude include = (property.getAnnotation(JsonInclude.class) != null)
				? property.getAnnotation(JsonInclude.class) : property.getContextAnnotation(JsonInclude.class);
		boolean omitted = include != null && switch (include.value()) {
			case ALWAYS, USE_DEFAULTS -> false;
			case NON_NULL, NON_ABSENT, NON_EMPTY -> !property.getType().isPrimitive();
			case NON_DEFAULT, CUSTOM -> true;
		};
		if (omitted || JsonArguments.EMPTY.containsKey(property.getType().getRawClass())) {
			return true;
		}
		AnnotatedMember member = property.getMember();
		Field field = ReflectionUtils.findField(member.getDeclaringClass(), property.getName());
		return (field != null && Nullness.forField(field) == Nullness.NULLABLE) || switch (member.getMember()) {
			case Field own -> Nullness.forField(own) == Nullness.NULLABLE;
			case Executable executable when executable.getParameterCount() > 0 ->
				MethodParameter.forExecutable(executable, (member instanceof AnnotatedParameter it) ? it.getIndex() : 0)
					.isOptional();
			case null, default -> false;
		};
	}

	private boolean reads(SettableBeanProperty property, JsonNode json) {
		try {
			this.mapper.treeToValue(json, property.getType());
			return true;
		}
		catch (JacksonException _) {
			// The property's own format may accept what its type does not
			return Stream.of(JsonFormat.class, JsonDeserialize.class, JsonTypeInfo.class)
				.anyMatch((it) -> property.getAnnotation(it) != null);
		}
	}

	private record Unread(Class<?> type, String name, List<SettableBeanProperty> declared) {
	}

	/**
	 * A stored property that may be the old name of a declared one.
	 *
	 * @param suspected whether the declared property could read it, is not optional, and
	 * has no default
	 */
	record Rename(Class<?> type, String stored, String declared, boolean suspected) {
	}

}
