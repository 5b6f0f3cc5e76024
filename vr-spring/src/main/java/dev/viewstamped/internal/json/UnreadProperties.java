package dev.viewstamped.internal.json;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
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

	private final JsonMapper mapper;

	private final ObjectReader reader;

	private final boolean countsNulls;

	private final List<Unread> unread = new ArrayList<>();

	private final Map<ValueDeserializer<?>, List<SettableBeanProperty>> declared = new IdentityHashMap<>();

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
				List<SettableBeanProperty> properties = new ArrayList<>();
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
			SkippedProperties.in(traced.root(), this.reader).forEach((name, type) -> {
				if (this.countsNulls || traced.ownerOf(name).hasNonNull(name)) {
					this.unread.add(new Unread(type, name, flattened(type)));
				}
			});
		}
		for (Unread found : this.unread) {
			JsonNode object = traced.ownerOf(found.name());
			List<String> absent = rule.absentFrom(object, found.declared());
			if (!absent.isEmpty() && !rule.isComputed(found.name())) {
				throw new RenamedPropertyException(found.type(),
						this.unread.stream()
							.map(Unread::name)
							.filter((name) -> traced.ownerOf(name) == object && !rule.isComputed(name))
							.limit(MAX_QUOTED_NAMES)
							.toList(),
						absent);
			}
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

	private record Unread(Class<?> type, String name, List<SettableBeanProperty> declared) {
	}

}
