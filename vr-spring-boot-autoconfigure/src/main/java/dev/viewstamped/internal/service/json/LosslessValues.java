package dev.viewstamped.internal.service.json;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.PropertyWriter;

import org.springframework.util.ClassUtils;

/**
 * Recognizes values that need no {@link RoundTripCheck}: scalars, and lists, sets, maps
 * and records of these that have no Jackson annotations. Each type is analyzed once. The
 * per-value check covers only what the type cannot show, such as the class of a
 * collection.
 */
public final class LosslessValues {

	private static final Predicate<Object> UNKNOWN = (value) -> false;

	private final JsonMapper mapper;

	private final PlainTypes plainTypes;

	/**
	 * The records that are currently being analyzed. A recursive record is not known to
	 * be lossless, because it may be nested too deeply.
	 */
	private final Set<Class<?>> enclosing = new HashSet<>();

	public LosslessValues(JsonMapper mapper) {
		this.mapper = mapper;
		this.plainTypes = new PlainTypes(mapper);
	}

	/**
	 * Return a predicate that accepts only values that are certain to survive a round
	 * trip.
	 */
	public Predicate<Object> of(JavaType type) {
		if (ExactJson.isCustomized(this.mapper)) {
			return UNKNOWN;
		}
		Class<?> raw = ClassUtils.resolvePrimitiveIfNecessary(type.getRawClass());
		if (raw == String.class) {
			return (value) -> value instanceof String string && hasNoSurrogates(string);
		}
		if (raw == List.class || raw == Set.class) {
			Predicate<@Nullable Object> element = orNull(type.getContentType());
			return (value) -> raw.isInstance(value) && isPlain(value) && all((Collection<?>) value, element);
		}
		if (raw == Map.class && type.getKeyType().hasRawClass(String.class)) {
			Predicate<@Nullable Object> key = orNull(type.getKeyType());
			Predicate<@Nullable Object> content = orNull(type.getContentType());
			return (value) -> value instanceof Map<?, ?> map && isPlain(map) && all(map.keySet(), key)
					&& all(map.values(), content);
		}
		if (raw == Optional.class && !type.getContentType().isReferenceType()) {
			Predicate<@Nullable Object> content = orNull(type.getContentType());
			return (value) -> value instanceof Optional<?> optional && content.test(optional.orElse(null));
		}
		if (raw.isRecord()) {
			return ofRecord(type);
		}
		return (this.plainTypes.of(raw) != null) ? (value) -> value.getClass() == raw : UNKNOWN;
	}

	private Predicate<@Nullable Object> orNull(JavaType type) {
		Predicate<Object> lossless = of(type);
		return (value) -> value == null || lossless.test(value);
	}

	private Predicate<Object> ofRecord(JavaType type) {
		Class<?> raw = type.getRawClass();
		if (PlainTypes.isAnnotated(raw) || !this.enclosing.add(raw)) {
			return UNKNOWN;
		}
		try {
			List<Field> fields = Arrays.stream(raw.getRecordComponents()).map(RecordAccess::field).toList();
			List<Predicate<@Nullable Object>> components = new ArrayList<>(
					Collections.nCopies(fields.size(), (value) -> false));
			for (PropertyWriter written : this.plainTypes.writtenProperties(type)) {
				components.set(fields.indexOf(written.getMember().getMember()), orNull(written.getType()));
			}
			RecordAccess access = new RecordAccess(raw);
			return (value) -> value.getClass() == raw && isLossless(value, access, components);
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			// The round-trip check reports why Jackson cannot handle the type
			return UNKNOWN;
		}
		finally {
			this.enclosing.remove(raw);
		}
	}

	private static boolean isLossless(Object value, RecordAccess access, List<Predicate<@Nullable Object>> tests) {
		@Nullable Object[] components = new @Nullable Object[tests.size()];
		for (int i = 0; i < components.length; i++) {
			components[i] = access.get(value, i);
			if (!tests.get(i).test(components[i])) {
				return false;
			}
		}
		return access.retains(components);
	}

	private static boolean isPlain(Object container) {
		return CollectionTraits.of(container).isPlain();
	}

	private static boolean all(Collection<?> elements, Predicate<@Nullable Object> test) {
		for (Object element : elements) {
			if (!test.test(element)) {
				return false;
			}
		}
		return true;
	}

	private static boolean hasNoSurrogates(String string) {
		for (int i = 0; i < string.length(); i++) {
			if (Character.isSurrogate(string.charAt(i))) {
				return false;
			}
		}
		return true;
	}

}
