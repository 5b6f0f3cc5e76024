package dev.viewstamped.internal.json.check;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.WeakHashMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The behaviour of a collection or map that its elements, and therefore its JSON, do not
 * capture.
 *
 * @param behaviour a description that is equal for collections that behave alike, or an
 * empty string if the JSON describes the collection completely
 * @param comparator the comparator, or {@code null} if the order is natural or the
 * collection is unsorted
 * @param ordered whether the iteration order is specified
 */
public record CollectionTraits(String behaviour, @Nullable Comparator<?> comparator, boolean ordered) {

	private static final String NATURAL = "keeps its elements in natural order";

	private static final CollectionTraits ENUMS = new CollectionTraits("is ordered by its enum constants", null, true);

	private static final CollectionTraits ORDERED = new CollectionTraits("", null, true);

	private static final CollectionTraits UNORDERED = new CollectionTraits("", null, false);

	/** The most common classes, all of whose instances have the same traits. */
	private static final Map<Class<?>, CollectionTraits> COMMON = Map.of(ArrayList.class, ORDERED, List.of().getClass(),
			ORDERED, List.of(0).getClass(), ORDERED, LinkedHashSet.class, ORDERED, HashSet.class, UNORDERED,
			HashMap.class, UNORDERED, Set.of().getClass(), UNORDERED, Set.of(0).getClass(), UNORDERED,
			Map.of().getClass(), UNORDERED, Map.of(0, 0).getClass(), UNORDERED);

	private static final Pattern WRAPPER = Pattern.compile("Unmodifiable|Synchronized|Checked|SetFromMap");

	private static final int MAX_WRAPPER_PARTS = 8;

	private static final ClassValue<Boolean> CUSTOM = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			String name = type.getName();
			if (type == DelayQueue.class || name.equals("java.util.Collections$AsLIFOQueue")) {
				return true;
			}
			if (RoundTripCheck.isJdkClass(type)
					|| (name.startsWith("kotlin.collections.") && !name.contains("WithDefault"))
					|| name.matches("com\\.google\\.common\\.collect\\..*Immutable.*")) {
				return false;
			}
			return type.getDeclaredMethods().length > 0 || !type.isAnonymousClass() || get(type.getSuperclass());
		}

	};

	public static CollectionTraits of(Object container) {
		CollectionTraits common = COMMON.get(container.getClass());
		if (common != null) {
			return common;
		}
		if (container.getClass() == LinkedHashMap.class && !isInAccessOrder((LinkedHashMap<?, ?>) container)) {
			return ORDERED;
		}
		return switch (container) {
			case SortedMap<?, ?> map -> sorted(map.comparator());
			case SortedSet<?> set -> sorted(set.comparator());
			case PriorityQueue<?> queue -> sorted(queue.comparator());
			case PriorityBlockingQueue<?> queue -> sorted(queue.comparator());
			case EnumSet<?> _ -> ENUMS;
			case EnumMap<?, ?> _ -> ENUMS;
			default -> unsorted(container);
		};
	}

	private static CollectionTraits unsorted(Object container) {
		Object wrapped = (container instanceof List) ? null : wrappedBy(container);
		if (wrapped != null) {
			return of(wrapped);
		}
		String behaviour = behaviourOf(container);
		boolean ordered = container instanceof LinkedHashMap || container instanceof LinkedHashSet
				|| container instanceof CopyOnWriteArraySet || !(container instanceof Set || container instanceof Map);
		return !behaviour.isEmpty() ? new CollectionTraits(behaviour, null, ordered) : ordered ? ORDERED : UNORDERED;
	}

	/**
	 * Return whether the elements have a defined order. Unlike {@link #ordered()}, this
	 * includes views such as a key set, whose copy need not keep that order.
	 */
	static boolean isSequenced(Object container) {
		Object wrapped = wrappedBy(container);
		return (wrapped != null) ? isSequenced(wrapped)
				: container instanceof SequencedCollection || container instanceof SequencedMap;
	}

	/**
	 * Return the collection or map behind a wrapper from {@link Collections}.
	 */
	public static @Nullable Object wrappedBy(Object container) {
		String name = container.getClass().getName();
		if (!name.startsWith("java.util.Collections$") || !WRAPPER.matcher(name).find()) {
			return null;
		}
		return partsOf(container, MAX_WRAPPER_PARTS).stream()
			.skip(1)
			.filter((part) -> part instanceof Map || part instanceof Collection)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return whether the collection's class may have state in addition to its elements.
	 */
	public static boolean isCustom(Object container) {
		return CUSTOM.get(container.getClass());
	}

	private static CollectionTraits sorted(@Nullable Comparator<?> comparator) {
		return (comparator == null || comparator.equals(Comparator.naturalOrder()))
				? new CollectionTraits(NATURAL, null, true)
				: new CollectionTraits("is sorted by a comparator", comparator, true);
	}

	private static String behaviourOf(Object container) {
		if (isCustom(container)) {
			return "is a " + container.getClass().getName();
		}
		if (container instanceof IdentityHashMap || container instanceof WeakHashMap) {
			return "depends on the identity of its keys";
		}
		if (container instanceof BlockingQueue<?> queue
				&& (long) queue.remainingCapacity() + queue.size() < Integer.MAX_VALUE) {
			return "has a capacity of " + (queue.remainingCapacity() + queue.size());
		}
		if (container instanceof Properties properties) {
			Properties defaults = (Properties) properties.clone();
			defaults.clear();
			return defaults.stringPropertyNames().isEmpty() ? "" : "has defaults";
		}
		return (container instanceof LinkedHashMap<?, ?> map && isInAccessOrder(map)) ? "is in access order" : "";
	}

	/**
	 * Return whether a map is in access order. The JDK has no getter for this setting, so
	 * the method probes a clone.
	 */
	@SuppressWarnings("unchecked")
	private static boolean isInAccessOrder(LinkedHashMap<?, ?> map) {
		Map<Object, Object> probe = (Map<Object, Object>) map.clone();
		probe.clear();
		probe.put(0, 0);
		probe.put(1, 1);
		probe.get(0);
		return probe.keySet().iterator().next().equals(1);
	}

	/**
	 * Return a JDK object and the first objects that it refers to. They are found through
	 * Java serialization, because reflection cannot access JDK fields.
	 */
	static List<Object> partsOf(Object object, int limit) {
		List<Object> parts = new ArrayList<>();
		try (ObjectOutputStream out = new ObjectOutputStream(OutputStream.nullOutputStream()) {

			{
				enableReplaceObject(true);
			}

			@Override
			protected @Nullable Object replaceObject(Object part) {
				parts.add(part);
				boolean descend = parts.size() < limit && RoundTripCheck.isJdkClass(part.getClass())
						&& part instanceof Serializable
						&& (parts.size() == 1 || !(part instanceof Map || part instanceof Collection));
				return descend ? part : null;
			}

		}) {
			out.writeObject(object);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return parts;
	}

	public boolean isPlain() {
		return this.behaviour.isEmpty();
	}

	/**
	 * Return whether a collection with the given traits can replace one with these
	 * traits, provided that it has the same elements in the same order.
	 * @param modifiable whether elements may be added later
	 */
	boolean isReplaceableBy(CollectionTraits other, boolean modifiable) {
		if (isPlain()) {
			boolean orderSurvives = other.ordered || !this.ordered;
			boolean sortingIsHarmless = other.isNaturalOrder() && !(this.ordered && modifiable);
			return other.equals(ENUMS) || (other.isPlain() ? orderSurvives : sortingIsHarmless);
		}
		boolean onlySorted = isNaturalOrder() || Collections.reverseOrder().equals(this.comparator);
		return (other.equals(ORDERED) || other.equals(ENUMS)) && (equals(ENUMS) || (onlySorted && !modifiable));
	}

	public boolean isNaturalOrder() {
		return this.behaviour.equals(NATURAL);
	}

}
