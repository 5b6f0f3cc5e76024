package dev.viewstamped.internal.json;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.viewstamped.internal.json.check.JsonCheck;
import dev.viewstamped.internal.json.mapper.SkippedProperties;
import dev.viewstamped.internal.json.mapper.TracedJson;
import dev.viewstamped.internal.json.mapper.UnknownPropertyHandler;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.ReflectionUtils;

/**
 * Collects the properties that one read has skipped, and has the {@link RenameRule} judge
 * the objects that had them.
 */
final class UnreadProperties extends UnknownPropertyHandler {

	private static final int MAX_QUOTED_NAMES = 20;

	/** What each class unwraps. */
	private static final ClassValue<Set<Part>> PARTS = new ClassValue<>() {

		@Override
		protected Set<Part> computeValue(Class<?> type) {
			Set<Part> parts = new LinkedHashSet<>();
			ReflectionUtils.doWithFields(type,
					(it) -> parts.add(new Part(it.getType(), it.getAnnotation(JsonUnwrapped.class))),
					(it) -> it.isAnnotationPresent(JsonUnwrapped.class));
			ReflectionUtils.doWithMethods(type,
					(it) -> parts.add(new Part(it.getReturnType(), it.getAnnotation(JsonUnwrapped.class))),
					(it) -> it.isAnnotationPresent(JsonUnwrapped.class) && it.getParameterCount() == 0);
			parts.removeIf((part) -> part.type() == type);
			return parts;
		}

	};

	private final JsonMapper mapper;

	private final ObjectReader reader;

	private final boolean countsNulls;

	private final List<Unread> unread = new ArrayList<>();

	private final IdentityHashMap<ValueDeserializer<?>, List<SettableBeanProperty>> declared = new IdentityHashMap<>();

	/** Whether a class with an unwrapped property has skipped one. */
	private boolean unwrapped;

	/**
	 * Prepare one read.
	 * @param countsNulls whether an unknown property counts although it is {@code null}
	 */
	UnreadProperties(JsonMapper mapper, ObjectReader reader, boolean countsNulls) {
		this.mapper = mapper;
		this.reader = reader;
		this.countsNulls = countsNulls;
	}

	/**
	 * Read a value.
	 * @param read reads the JSON with the given reader
	 * @param stored supplies the same JSON as a tree
	 * @throws RenamedPropertyException if an object in it breaks the rule
	 */
	@Nullable Object read(Function<ObjectReader, @Nullable Object> read, Supplier<JsonNode> stored) {
		Object value = read.apply(this.reader.withHandler(this));
		if (!this.unread.isEmpty()) {
			check(value, stored.get());
		}
		return value;
	}

	/** Variant for JSON that can be read again, as unwrapped properties need. */
	@Nullable Object read(byte[] bytes, int start, int end) {
		Object value;
		try {
			value = SkippedProperties.failing(this.reader).withHandler(this).readValue(bytes, start, end - start);
		}
		catch (MismatchedInputException _) {
			this.unwrapped = true;
			value = this.reader.withHandler(this).readValue(bytes, start, end - start);
		}
		if (this.unwrapped || !this.unread.isEmpty()) {
			check(value, this.mapper.readTree(bytes, start, end - start));
		}
		return value;
	}

	@Override
	protected void onUnknown(String name, JsonParser parser, ValueDeserializer<?> deserializer,
			DeserializationContext context) {
		if ((this.countsNulls || !parser.hasToken(JsonToken.VALUE_NULL))
				&& deserializer instanceof BeanDeserializerBase bean) {
			this.unread.add(new Unread(bean.handledType(), name, this.declared.computeIfAbsent(bean, (_) -> {
				List<SettableBeanProperty> properties = unwrappedBy(bean.handledType());
				bean.properties().forEachRemaining(properties::add);
				return properties;
			})));
		}
	}

	@SuppressWarnings("ReferenceEquality")
	private void check(@Nullable Object value, JsonNode stored) {
		RenameRule rule = new RenameRule(this.mapper, stored, value);
		if (!this.unwrapped
				&& this.unread.stream().distinct().noneMatch((it) -> rule.mayApply(it.name(), it.declared()))) {
			return;
		}
		TracedJson traced = new TracedJson(stored);
		this.unread.clear();
		this.reader.withHandler(this).readValue(traced.root());
		if (this.unwrapped) {
			Map<Class<?>, List<SettableBeanProperty>> flattened = new HashMap<>();
			SkippedProperties.in(traced, this.reader).forEach((name, type) -> {
				if (this.countsNulls || traced.ownerOf(name).hasNonNull(name)) {
					this.unread.add(new Unread(type, name, flattened.computeIfAbsent(type, this::flattened)));
				}
			});
		}
		for (Unread found : this.unread) {
			JsonNode object = traced.ownerOf(found.name());
			List<String> absent = rule.absentFrom(object, found.declared());
			if (!absent.isEmpty() && !rule.isComputed(found.type(), found.name())) {
				throw new RenamedPropertyException(found.type(),
						this.unread.stream()
							.map(Unread::name)
							.filter((name) -> traced.ownerOf(name) == object && !rule.isComputed(found.type(), name))
							.limit(MAX_QUOTED_NAMES)
							.toList(),
						absent);
			}
		}
	}

	/** Return the properties of a class, and those that it unwraps. */
	private List<SettableBeanProperty> flattened(Class<?> type) {
		List<SettableBeanProperty> declared = unwrappedBy(type);
		declared.addAll(JsonCheck.propertiesOf(this.mapper, type));
		return declared;
	}

	private List<SettableBeanProperty> unwrappedBy(Class<?> type) {
		List<SettableBeanProperty> declared = new ArrayList<>();
		for (Part part : PARTS.get(type)) {
			flattened(part.type()).forEach((property) -> declared.add(property
				.withSimpleName(part.unwrapped().prefix() + property.getName() + part.unwrapped().suffix())));
		}
		return declared;
	}

	private record Part(Class<?> type, JsonUnwrapped unwrapped) {
	}

	private record Unread(Class<?> type, String name, List<SettableBeanProperty> declared) {
	}

}
