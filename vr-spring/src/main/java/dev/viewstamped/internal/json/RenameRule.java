package dev.viewstamped.internal.json;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.viewstamped.internal.json.check.JsonCheck;
import dev.viewstamped.internal.json.mapper.IgnoredNames;
import dev.viewstamped.internal.json.mapper.UnknownProperties;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.function.SingletonSupplier;

/**
 * Says which properties of one value count for this rule: an object that has a property
 * which its class does not know, and lacks one which its class declares, is unreadable.
 */
final class RenameRule {

	private final JsonMapper mapper;

	private final List<JsonNode> stored;

	/** The objects that the value would be written as, or none if that fails. */
	private final Supplier<List<JsonNode>> written;

	private final Map<List<Object>, Boolean> computed = new HashMap<>();

	private final Map<SettableBeanProperty, Boolean> omitted = new HashMap<>();

	RenameRule(JsonMapper mapper, JsonNode stored, @Nullable Object value) {
		this.mapper = mapper;
		this.stored = objectsIn(stored);
		this.written = SingletonSupplier.of(() -> objectsOf(value))::obtain;
	}

	/**
	 * Return whether any object, of whatever class, has a name and lacks one of the
	 * properties.
	 */
	boolean mayApply(String unknown, List<SettableBeanProperty> declared) {
		return this.stored.stream()
			.anyMatch((object) -> object.has(unknown) && declared.stream().anyMatch((it) -> lacks(object, it)));
	}

	/** Return the declared properties that an object should have, but lacks. */
	List<String> absentFrom(JsonNode object, List<SettableBeanProperty> declared) {
		return declared.stream()
			.filter((it) -> lacks(object, it) && !this.omitted.computeIfAbsent(it, this::mayBeOmitted))
			.map(SettableBeanProperty::getName)
			.toList();
	}

	/**
	 * Return whether a class computes a property that it does not read. The result may
	 * vary, as with the time. It must not become empty, as does a getter that keeps the
	 * old name of an absent property.
	 */
	boolean isComputed(Class<?> type, String unknown) {
		return this.computed.computeIfAbsent(List.of(type, unknown), (_) -> {
			List<JsonNode> before = valuesOf(unknown, this.stored);
			List<JsonNode> after = valuesOf(unknown, this.written.get());
			return after.equals(before)
					|| (JsonCheck.writes(this.mapper, type, unknown) && countFilled(after) >= countFilled(before));
		});
	}

	private static List<JsonNode> valuesOf(String name, List<JsonNode> objects) {
		return objects.stream().filter((it) -> it.has(name)).map((it) -> it.get(name)).toList();
	}

	private static long countFilled(List<JsonNode> values) {
		return values.stream().filter((it) -> !it.isNull() && !UnknownProperties.isZeroOrFalse(it)).count();
	}

	private boolean lacks(JsonNode object, SettableBeanProperty property) {
		return !object.has(property.getName()) && Stream
			.concat(Stream.of(property.getName()),
					property.findAliases(this.mapper.deserializationConfig()).stream().map(PropertyName::getSimpleName))
			.noneMatch((name) -> object.has(name) || IgnoredNames.has(object, name));
	}

	/**
	 * Besides those with {@code @JsonInclude}, a class omits the properties that it only
	 * reads, and an {@link Optional} that is {@code null}.
	 */
	private boolean mayBeOmitted(SettableBeanProperty property) {
		JsonInclude include = (property.getAnnotation(JsonInclude.class) != null)
				? property.getAnnotation(JsonInclude.class) : property.getContextAnnotation(JsonInclude.class);
		if (include != null && switch (include.value()) {
			case ALWAYS, USE_DEFAULTS -> false;
			case NON_NULL, NON_ABSENT, NON_EMPTY -> !property.getType().isPrimitive();
			case NON_DEFAULT, CUSTOM -> true;
		}) {
			return true;
		}
		long writes = countWith(property.getName(), this.written.get());
		return !this.written.get().isEmpty() && (writes == 0 || (property.getType().hasRawClass(Optional.class)
				&& writes == countWith(property.getName(), this.stored)));
	}

	private static long countWith(String name, List<JsonNode> objects) {
		return objects.stream().filter((object) -> object.has(name)).count();
	}

	private List<JsonNode> objectsOf(@Nullable Object value) {
		try {
			return objectsIn(this.mapper.readTree(this.mapper.writeValueAsBytes(value)));
		}
		catch (JacksonException _) {
			// The class cannot do without what the JSON lacks, so nothing excuses that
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

}
