package dev.viewstamped.internal.json.check;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;

import dev.viewstamped.internal.json.form.Conversion;
import dev.viewstamped.internal.json.form.ValueClass;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.MapperConfig;

import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Checks that an object survives a JSON round trip, by deep comparison with its
 * deserialized copy. The comparison is field by field, because many classes have no
 * {@code equals} method or compare only their ID. {@code transient} fields are ignored,
 * because they are not part of the stored value. The fields of a class that has a
 * {@link Conversion}, or that is {@link ForeignClasses trusted}, are not compared.
 */
public final class RoundTripCheck {

	/**
	 * Container interfaces whose implementation class may change in a round trip. An
	 * object's copy must implement the first of these that the object implements.
	 */
	private static final List<Class<?>> KINDS = List.of(SortedMap.class, Map.class, SortedSet.class, Set.class,
			List.class, Queue.class, Collection.class, Map.Entry.class, JsonNode.class);

	private static final ClassValue<Class<?>> KIND = new ClassValue<>() {

		@Override
		protected Class<?> computeValue(Class<?> type) {
			return KINDS.stream().filter((kind) -> kind.isAssignableFrom(type)).findFirst().orElse(type);
		}

	};

	/**
	 * The fields of each application class, or empty for a class that can be compared
	 * only with its own {@code equals}.
	 */
	private static final ClassValue<Optional<List<Field>>> FIELDS = new ClassValue<>() {

		@Override
		protected Optional<List<Field>> computeValue(Class<?> type) {
			return findFields(type);
		}

	};

	/** The classes whose {@code equals} method may know of state in transient fields. */
	private static final ClassValue<Boolean> HAS_HIDDEN_STATE = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return hasTransientFields(type) && !Collection.class.isAssignableFrom(type)
					&& !Map.class.isAssignableFrom(type)
					&& ClassUtils.getMethod(type, "equals", Object.class).getDeclaringClass() != Object.class;
		}

	};

	private static final int EXPECTED_OBJECTS = 4;

	private static final int FINGERPRINT_DEPTH = 3;

	private static final int MAX_COMPARATOR_PARTS = 256;

	/** Tracks the objects already compared, so that reference cycles terminate. */
	private final IdentityHashMap<Object, Object> compared = new IdentityHashMap<>(EXPECTED_OBJECTS);

	private final Purpose purpose;

	private final MapperConfig<?> config;

	private final ForeignClasses foreign;

	private final @Nullable RoundTripCheck outer;

	/** Whether an empty value differs from {@code null}. */
	private final boolean exact;

	private RoundTripCheck(RoundTripCheck outer, boolean exact) {
		this.exact = exact;
		this.outer = outer;
		this.purpose = outer.purpose;
		this.config = outer.config;
		this.foreign = outer.foreign;
	}

	private RoundTripCheck(Purpose purpose, MapperConfig<?> config) {
		this.exact = purpose == Purpose.DIRTY_CHECK;
		this.outer = null;
		this.purpose = purpose;
		this.config = config;
		this.foreign = ForeignClasses.of(config);
	}

	/**
	 * Compare an object with its deserialized copy. An empty value is accepted in place
	 * of {@code null}, because getters and constructors often make that substitution.
	 * @param config the configuration of the mapper that has made the copy
	 * @return the first difference, or {@code null} if the object survived the round trip
	 */
	public static @Nullable Difference compare(Object written, @Nullable Object read, Purpose purpose,
			MapperConfig<?> config) {
		return new RoundTripCheck(purpose, config).difference(written, read);
	}

	private @Nullable Difference difference(@Nullable Object written, @Nullable Object read) {
		if (written == read || (written == null && !this.exact && ObjectUtils.isEmpty(read))) {
			return null;
		}
		if (written == null || read == null) {
			return Difference.ofValue(written, read);
		}
		if (written instanceof Optional<?> optional && read instanceof Optional<?> other) {
			return difference(optional.orElse(null), other.orElse(null));
		}
		if (written instanceof AtomicReference<?> reference && read instanceof AtomicReference<?> other) {
			return difference(reference.get(), other.get());
		}
		Class<?> type = written.getClass();
		if (this.foreign.isTrusted(type)) {
			return compareTrusted(written, read);
		}
		if (type != read.getClass() && !KIND.get(type).isInstance(read) && !isEquivalentForReading(written, read)) {
			return Difference.ofClass(written, read);
		}
		Optional<List<Field>> fields = FIELDS.get(type);
		if (fields.isEmpty()) {
			return compareWhole(written, read);
		}

		Object earlier = this.compared.put(written, read);
		for (RoundTripCheck scope = this.outer; earlier == null && scope != null; scope = scope.outer) {
			earlier = scope.compared.get(written);
		}
		if (earlier == read) {
			return null;
		}
		if (earlier != null && this.purpose == Purpose.STORE
				&& fields.get().stream().anyMatch((field) -> !Modifier.isFinal(field.getModifiers()))) {
			return new Difference("",
					"is a mutable object that is also referenced elsewhere in the value, but "
							+ "would be read back as a separate object",
					"Refer to it by its ID, copy it, or add @JsonIdentityInfo to its class");
		}
		Difference inside = compareContents(written, read);
		boolean onlyElements = (written instanceof Map || written instanceof Collection)
				&& !CollectionTraits.isCustom(written);
		return (inside != null || onlyElements || type != read.getClass()) ? inside
				: compareFields(fields.get(), written, read);
	}

	private @Nullable Difference compareWhole(Object written, Object read) {
		Conversion conversion = Conversion.find(written.getClass());
		if (conversion != null && written.getClass() == read.getClass()) {
			return difference(conversion.toStored().apply(written), conversion.toStored().apply(read));
		}
		return areEqual(written, read) ? null : Difference.ofValue(written, read);
	}

	private @Nullable Difference compareTrusted(Object written, Object read) {
		Class<?> type = written.getClass();
		// The application cannot declare a class that is not public
		if (type != read.getClass() && (Modifier.isPublic(type.getModifiers()) || !written.equals(read))) {
			return Difference.ofClass(written, read);
		}
		if (BeanUtils.isSimpleValueType(type) && written.equals(read)) {
			return null;
		}
		if (this.purpose == Purpose.DIRTY_CHECK && !this.foreign.haveSameJson(written, read)) {
			return Difference.ofValue(written, read);
		}
		List<Object> objects = this.foreign.objectsIn(written);
		if (objects.isEmpty()) {
			return null;
		}
		List<Object> copies = this.foreign.objectsIn(read);
		Difference inOrder = attempt(this.exact, (scope) -> scope.compareInOrder(objects, copies, false));
		return (inOrder != null && objects.size() == copies.size() && this.purpose != Purpose.DIRTY_CHECK)
				? compareInAnyOrder(objects, copies, false, inOrder) : inOrder;
	}

	/**
	 * Return whether it is acceptable that a collection was deserialized as another kind
	 * of collection. It can be if the result is only read through its declared type.
	 */
	private boolean isEquivalentForReading(Object written, Object read) {
		if (this.purpose == Purpose.READ && written instanceof Collection && read instanceof List) {
			return true;
		}
		return this.purpose.isReadOnly()
				&& ((written instanceof Map && read instanceof Map) || (written instanceof Set && read instanceof Set));
	}

	private static boolean areEqual(Object written, Object read) {
		if (written instanceof Pattern pattern && pattern.flags() != ((Pattern) read).flags()) {
			return false;
		}
		// Compare these types as strings, because URL.equals does a DNS lookup, and types
		// such as Pattern and AtomicLong do not override equals
		boolean byString = written instanceof CharSequence || written instanceof URL || written instanceof Pattern
				|| written instanceof JsonNode
				|| written.getClass().getPackageName().equals("java.util.concurrent.atomic");
		return byString ? written.toString().equals(read.toString()) : Objects.deepEquals(written, read);
	}

	private @Nullable Difference compareFields(List<Field> fields, Object written, Object read) {
		for (Field field : fields) {
			Object part = ReflectionUtils.getField(field, written);
			Difference inside = difference(part, ReflectionUtils.getField(field, read));
			if (inside != null && !Discriminators.of(this.config).contains(field)) {
				return inside.in("." + field.getName());
			}
			if (inside != null && part != null) {
				return new Difference("." + field.getName(), inside.problem(),
						"It has the name of the type ID, and only "
								+ "that ID is stored. Give it the value of the ID, or give one of them another name");
			}
		}
		boolean lost = HAS_HIDDEN_STATE.get(written.getClass()) && this.foreign.isForeign(written.getClass())
				&& !written.equals(read);
		return lost ? Difference.ofTransientState(written.getClass()) : null;
	}

	private @Nullable Difference compareContents(Object written, Object read) {
		if (written instanceof Map || written instanceof Collection) {
			return compareContainer(written, read);
		}
		if (written instanceof Map.Entry<?, ?> entry && read instanceof Map.Entry<?, ?> other) {
			Difference key = difference(entry.getKey(), other.getKey());
			if (key != null) {
				return (entry.getKey() != null && other.getKey() != null
						&& entry.getKey().getClass() != other.getKey().getClass())
								? Difference.ofKey(entry.getKey(), other.getKey()) : key.in(".<key>");
			}
			return difference(entry.getValue(), other.getValue());
		}
		return (written instanceof Object[] array)
				? compareInOrder(Arrays.asList(array), Arrays.asList((Object[]) read), false) : null;
	}

	private @Nullable Difference compareContainer(Object written, Object read) {
		CollectionTraits traits = CollectionTraits.of(written);
		CollectionTraits others = CollectionTraits.of(read);
		boolean same = !traits.isPlain() && traits.behaviour().equals(others.behaviour())
				&& areAlike(traits.comparator(), others.comparator());
		boolean modifiable = !this.purpose.isReadOnly() && !written.getClass().getName().contains("$Unmodifiable");
		// Report if deserialization lost a trait such as a comparator. Lists that are
		// never modified are exempt, because only their elements matter
		if (!same && !traits.isReplaceableBy(others, modifiable) && (modifiable || !(written instanceof List))) {
			return Difference.ofBehaviour(traits.isPlain() ? "is in insertion order" : traits.behaviour());
		}
		boolean map = written instanceof Map;
		Collection<?> elements = map ? ((Map<?, ?>) written).entrySet() : (Collection<?>) written;
		Collection<?> copies = map ? ((Map<?, ?>) read).entrySet() : (Collection<?>) read;
		if (elements.size() != copies.size()) {
			return Difference.ofValue(written, read);
		}
		// Allow a plain set to change its order, because a getter may sort it
		boolean maySort = written instanceof Set && traits.isPlain() && others.isPlain()
				&& this.purpose != Purpose.DIRTY_CHECK;
		if ((traits.ordered() && !maySort)
				|| (this.purpose == Purpose.DIRTY_CHECK && CollectionTraits.isSequenced(written))) {
			return compareInOrder(elements, copies, map);
		}
		if (this.purpose == Purpose.DIRTY_CHECK || !others.ordered() || !others.isPlain()) {
			return compareInAnyOrder(elements, copies, map, null);
		}
		// Try the same order first, then any, as a getter or constructor may reorder
		Difference inOrder = attempt(this.exact, (scope) -> scope.compareInOrder(elements, copies, map));
		return (inOrder != null) ? compareInAnyOrder(elements, copies, map, inOrder) : null;
	}

	/**
	 * Run a comparison that is allowed to fail. The objects that it visits count as
	 * already compared only if it succeeds, so that a later attempt checks them again.
	 */
	private @Nullable Difference attempt(boolean exactly, Function<RoundTripCheck, @Nullable Difference> comparison) {
		RoundTripCheck scope = new RoundTripCheck(this, exactly);
		Difference difference = comparison.apply(scope);
		if (difference == null) {
			this.compared.putAll(scope.compared);
		}
		return difference;
	}

	private boolean areAlike(@Nullable Comparator<?> written, @Nullable Comparator<?> read) {
		if (written == null || read == null || written.equals(read)) {
			return Objects.equals(written, read);
		}
		List<Object> parts = CollectionTraits.partsOf(written, MAX_COMPARATOR_PARTS);
		List<Object> others = CollectionTraits.partsOf(read, MAX_COMPARATOR_PARTS);
		boolean alike = written.getClass() == read.getClass() && parts.size() == others.size();
		for (int i = 0; alike && i < parts.size(); i++) {
			Class<?> type = parts.get(i).getClass();
			alike = type == others.get(i).getClass()
					&& ((isJdkClass(type) && type != String.class) || difference(parts.get(i), others.get(i)) == null);
		}
		return alike;
	}

	private @Nullable Difference compareInOrder(Collection<?> written, Collection<?> read, boolean entries) {
		if (written.size() != read.size()) {
			return Difference.ofValue(written, read);
		}
		Iterator<?> others = read.iterator();
		int index = 0;
		for (Object element : written) {
			Difference inside = compareElement(element, others.next(), entries, index++);
			if (inside != null) {
				return inside;
			}
		}
		return null;
	}

	private @Nullable Difference compareElement(@Nullable Object written, @Nullable Object read, boolean entry,
			int index) {
		if (entry && written instanceof Map.Entry<?, ?> pair && read instanceof Map.Entry<?, ?> other) {
			Difference inside = compareContents(pair, other);
			return (inside != null && Objects.equals(pair.getKey(), other.getKey())) ? inside.in("." + pair.getKey())
					: inside;
		}
		Difference inside = difference(written, read);
		return (inside != null) ? inside.in("[" + index + "]") : null;
	}

	/**
	 * Match each written element with an element that was read back, in any order.
	 * @param inOrder the difference that a comparison in order has found, which is
	 * reported if an element has no counterpart
	 */
	private @Nullable Difference compareInAnyOrder(Collection<?> written, Collection<?> read, boolean entries,
			@Nullable Difference inOrder) {
		Map<Integer, List<Object>> unmatched = new HashMap<>();
		for (Object copy : read) {
			unmatched.computeIfAbsent(fingerprint(copy, FINGERPRINT_DEPTH), (_) -> new ArrayList<>()).add(copy);
		}
		int index = 0;
		for (Object element : written) {
			List<Object> candidates = unmatched.getOrDefault(fingerprint(element, FINGERPRINT_DEPTH), List.of());
			if (candidates.isEmpty()) {
				return (inOrder != null) ? inOrder : Difference.ofValue(element, read).in("[" + index + "]");
			}
			// Try an exact match first, so that null is not paired with an empty value
			boolean matched = !this.exact && candidates.size() > 1
					&& removeMatch(element, candidates, entries, index, true) == null;
			Difference difference = matched ? null : removeMatch(element, candidates, entries, index, this.exact);
			if (difference != null) {
				return difference;
			}
			index++;
		}
		return null;
	}

	/**
	 * Remove from the deserialized candidates one that equals the original element.
	 * @return {@code null} if one was found, or else the difference from the first one
	 */
	private @Nullable Difference removeMatch(@Nullable Object element, List<Object> candidates, boolean entry,
			int index, boolean exactly) {
		Difference difference = null;
		for (int i = candidates.size() - 1; i >= 0; i--) {
			Object candidate = candidates.get(i);
			difference = attempt(exactly, (scope) -> scope.compareElement(element, candidate, entry, index));
			if (difference == null) {
				candidates.remove(i);
				break;
			}
		}
		return difference;
	}

	/**
	 * Return a hash that is equal for objects that match. It depends neither on identity
	 * hash codes nor on the class of a container.
	 */
	private int fingerprint(@Nullable Object object, int depth) {
		if (object == null || object instanceof Collection || object instanceof Map || ObjectUtils.isEmpty(object)
				|| (this.foreign.isTrusted(object.getClass()) && !(object instanceof String))) {
			return 0;
		}
		if (object instanceof String || object instanceof Enum || object instanceof UUID
				|| object instanceof Temporal) {
			return object.hashCode() + 1;
		}
		if (object instanceof Number number) {
			return number.intValue();
		}
		if (object instanceof Map.Entry<?, ?> entry) {
			return fingerprint(entry.getKey(), depth);
		}
		int hash = 0;
		if (depth > 0) {
			Discriminators discriminators = Discriminators.of(this.config);
			for (Field field : fieldsOf(object.getClass())) {
				if (!discriminators.contains(field)) {
					hash = 31 * hash + fingerprint(ReflectionUtils.getField(field, object), depth - 1);
				}
			}
		}
		return hash;
	}

	/**
	 * Return the accessible fields that hold the state of an application class.
	 */
	public static List<Field> fieldsOf(Class<?> type) {
		return FIELDS.get(type).orElse(List.of());
	}

	private static Optional<List<Field>> findFields(Class<?> type) {
		if (JsonNode.class.isAssignableFrom(type)
				|| (Conversion.find(type) != null && !isApplicationValueClass(type))) {
			return Optional.empty();
		}
		List<Field> fields = new ArrayList<>();
		Class<?> current = type;
		for (; !isJdkClass(current); current = current.getSuperclass()) {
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

	private static boolean isApplicationValueClass(Class<?> type) {
		ValueClass valueClass = ValueClass.of(type);
		return valueClass != null && !valueClass.isStandard();
	}

	static boolean hasTransientFields(Class<?> type) {
		return !isJdkClass(type) && (hasTransientFields(type.getSuperclass()) || Arrays.stream(type.getDeclaredFields())
			.anyMatch(
					(field) -> Modifier.isTransient(field.getModifiers()) && !Modifier.isStatic(field.getModifiers())));
	}

	public static boolean isJdkClass(Class<?> type) {
		ClassLoader loader = type.getClassLoader();
		return loader == null || loader == ClassLoader.getPlatformClassLoader();
	}

	/**
	 * The intended use of the deserialized copy.
	 */
	public enum Purpose {

		/** The deserialized value may be stored and modified. */
		STORE,

		/** The deserialized value is a query, result or event, and is only read. */
		READ,

		/**
		 * The deserialized value is only read, but a part of it is declared as {@code
		 * Object}, so the application may cast that part to its original class.
		 */
		READ_UNTYPED,

		/**
		 * The copy is the stored value, which is deserialized again to find out whether a
		 * command has modified the original object.
		 */
		DIRTY_CHECK;

		boolean isReadOnly() {
			return this == READ || this == READ_UNTYPED;
		}

	}

}
