package dev.viewstamped.internal.json.mapper;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.viewstamped.internal.json.check.JsonCheck;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The record, in an object of a map entry, of the names that its class lists in
 * {@code @JsonIgnoreProperties}. It tells an earlier release that such a property was
 * dropped and not renamed, so that release reads its default.
 * <p>
 * The form is {@code "@ignored":{"fax":null}}. A plain {@code "fax":null} would replace
 * the earlier release's default, and would be unreadable as a primitive. A library that
 * does not know the record preserves it as an unknown property, and accepts the nested
 * {@code null} in place of the absent property.
 */
public final class IgnoredNames {

	public static final String PROPERTY = "@ignored";

	private static final ClassValue<ObjectNode> RECORDS = new ClassValue<>() {

		@Override
		protected ObjectNode computeValue(Class<?> type) {
			ObjectNode names = JsonNodeFactory.instance.objectNode();
			JsonIgnoreProperties listed = AnnotatedElementUtils.findMergedAnnotation(type, JsonIgnoreProperties.class);
			if (listed != null && !listed.allowGetters() && !listed.allowSetters() && !knowsAnyName(type)) {
				Arrays.stream(listed.value()).forEach(names::putNull);
			}
			return names;
		}

	};

	private IgnoredNames() {
	}

	/** Such a class has no unknown property, and could take the record for data. */
	private static boolean knowsAnyName(Class<?> type) {
		AtomicBoolean found = new AtomicBoolean();
		ReflectionUtils.doWithMethods(type, (_) -> found.set(true),
				(it) -> it.isAnnotationPresent(JsonAnyGetter.class));
		ReflectionUtils.doWithFields(type, (_) -> found.set(true), (it) -> it.isAnnotationPresent(JsonAnyGetter.class));
		return found.get();
	}

	/**
	 * Return the record of a class, which is empty if it needs none. Do not change it.
	 */
	public static JsonNode of(Class<?> type) {
		return RECORDS.get(type);
	}

	/** Return whether a stored object records that a property was dropped. */
	public static boolean has(JsonNode object, String name) {
		return object.path(PROPERTY).has(name);
	}

	/** Return a generator that ends each object with the record of its class. */
	public static JsonGenerator addingTo(JsonGenerator generator, JsonMapper mapper) {
		return new JsonGeneratorDelegate(generator, false) {

			@Override
			public JsonGenerator writeEndObject() {
				Object value = currentValue();
				if (value != null && !of(value.getClass()).isEmpty()
						&& JsonCheck.isReadByName(mapper, value.getClass())) {
					this.delegate.writeName(PROPERTY).writeStartObject();
					of(value.getClass()).propertyNames().forEach(this.delegate::writeNullProperty);
					this.delegate.writeEndObject();
				}
				return super.writeEndObject();
			}

		};
	}

}
