package dev.viewstamped.service;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Checks that an object survives a JSON round trip, by deep comparison with its
 * deserialized copy. Goes by fields, because many classes have no {@code equals}, or one
 * that looks at the id only. Fields that are {@code transient} do not count: they are no
 * part of what is kept.
 */
final class ReadBack {

	/**
	 * What may come back as another class, but not as another kind. The first one that an
	 * object belongs to counts.
	 */
	private static final List<Class<?>> KINDS = List.of(SortedMap.class, LinkedHashMap.class, Map.class,
			SortedSet.class, LinkedHashSet.class, Set.class, List.class, Deque.class, Map.Entry.class, JsonNode.class);

	/**
	 * The fields of classes of the application; nothing for classes that only their own
	 * {@code equals} can compare.
	 */
	private static final ClassValue<Optional<List<Field>>> FIELDS = new ClassValue<>() {

		@Override
		protected Optional<List<Field>> computeValue(Class<?> type) {
			return fieldsOf(type);
		}

	};

	/** Ends the comparison of objects that refer to each other. */
	private final Map<Object, Object> compared = new IdentityHashMap<>();

	private ReadBack() {
	}

	/**
	 * Compare an object with what was read back. Something empty may stand for
	 * {@code null}, which getters and constructors like to replace.
	 * @return the first difference; {@code null} if the object came back as it was
	 */
	static @Nullable Difference compare(Object written, @Nullable Object read) {
		return new ReadBack().difference(written, read);
	}

	private @Nullable Difference difference(@Nullable Object written, @Nullable Object read) {
		if (written == read || (written == null && ObjectUtils.isEmpty(read))) {
			return null;
		}
		if (written == null || read == null) {
			return Difference.ofValue(written, read);
		}
		if (written instanceof Optional<?> optional && read instanceof Optional<?> other) {
			return difference(optional.orElse(null), other.orElse(null));
		}
		Class<?> type = written.getClass();
		if (!kindOf(written).isInstance(read)) {
			return Difference.ofClass(type, read.getClass());
		}
		Optional<List<Field>> fields = FIELDS.get(type);
		if (fields.isEmpty()) {
			return areEqual(written, read) ? null : Difference.ofValue(written, read);
		}
		if (this.compared.put(written, read) == read) {
			return null;
		}
		Difference inside = ofContents(written, read);
		return (inside != null || type != read.getClass()) ? inside : ofFields(fields.get(), written, read);
	}

	private static Class<?> kindOf(Object object) {
		for (Class<?> kind : KINDS) {
			if (kind.isInstance(object)) {
				return kind;
			}
		}
		return object.getClass();
	}

	private static boolean areEqual(Object written, Object read) {
		// The equals of URL asks the network, that of the others is the one of Object
		boolean byText = written instanceof CharSequence || written instanceof URL || written instanceof Pattern
				|| written instanceof JsonNode
				|| written.getClass().getPackageName().equals("java.util.concurrent.atomic");
		return byText ? written.toString().equals(read.toString()) : Objects.deepEquals(written, read);
	}

	private @Nullable Difference ofFields(List<Field> fields, Object written, Object read) {
		for (Field field : fields) {
			Difference inside = difference(ReflectionUtils.getField(field, written),
					ReflectionUtils.getField(field, read));
			if (inside != null) {
				return inside.in("." + field.getName());
			}
		}
		return null;
	}

	private @Nullable Difference ofContents(Object written, Object read) {
		if (written instanceof Map<?, ?> map) {
			return ofEntries(map, (Map<?, ?>) read);
		}
		if (written instanceof Collection<?> collection) {
			return ofElements(collection, (Collection<?>) read);
		}
		if (written instanceof Map.Entry<?, ?> entry && read instanceof Map.Entry<?, ?> other) {
			return ofElements(Arrays.asList(entry.getKey(), entry.getValue()),
					Arrays.asList(other.getKey(), other.getValue()));
		}
		return (written instanceof Object[] array) ? ofElements(Arrays.asList(array), Arrays.asList((Object[]) read))
				: null;
	}

	private @Nullable Difference ofElements(Collection<?> written, Collection<?> read) {
		if (written.size() != read.size()) {
			return Difference.ofValue(written, read);
		}
		boolean ordered = !(read instanceof Set) || read instanceof LinkedHashSet || read instanceof SortedSet;
		Iterator<?> others = read.iterator();
		int index = 0;
		for (Object element : written) {
			Object other = others.next();
			Difference inside = (ordered || isMissing(element, read)) ? difference(element, other) : null;
			if (inside != null) {
				return inside.in("[" + index + "]");
			}
			index++;
		}
		return null;
	}

	private @Nullable Difference ofEntries(Map<?, ?> written, Map<?, ?> read) {
		if (written.size() != read.size()) {
			return Difference.ofValue(written, read);
		}
		Iterator<?> others = read.keySet().iterator();
		for (Map.Entry<?, ?> entry : written.entrySet()) {
			Object other = others.next();
			if (isMissing(entry.getKey(), read.keySet())) {
				return Difference.ofKey(entry.getKey(), other);
			}
			Difference inside = read.containsKey(entry.getKey())
					? difference(entry.getValue(), read.get(entry.getKey())) : null;
			if (inside != null) {
				return inside.in("." + entry.getKey());
			}
		}
		return null;
	}

	/**
	 * Whether an element has not come back. Of one without {@code equals} nobody can
	 * tell.
	 */
	private static boolean isMissing(@Nullable Object element, Collection<?> read) {
		return element != null && !read.contains(element)
				&& !Objects.requireNonNull(ReflectionUtils.findMethod(element.getClass(), "equals", Object.class))
					.getDeclaringClass()
					.equals(Object.class);
	}

	private static Optional<List<Field>> fieldsOf(Class<?> type) {
		if (JsonNode.class.isAssignableFrom(type)) {
			return Optional.empty();
		}
		List<Field> fields = new ArrayList<>();
		Class<?> current = type;
		for (; !isOfPlatform(current); current = current.getSuperclass()) {
			for (Field field : current.getDeclaredFields()) {
				if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())
						&& !field.isSynthetic()) {
					field.setAccessible(true);
					fields.add(field);
				}
			}
		}
		boolean complete = current == Object.class || current == Record.class
				|| Object[].class.isAssignableFrom(current) || Collection.class.isAssignableFrom(current)
				|| Map.class.isAssignableFrom(current) || Map.Entry.class.isAssignableFrom(current);
		return complete ? Optional.of(fields) : Optional.empty();
	}

	private static boolean isOfPlatform(Class<?> type) {
		ClassLoader loader = type.getClassLoader();
		return loader == null || loader == ClassLoader.getPlatformClassLoader();
	}

}
