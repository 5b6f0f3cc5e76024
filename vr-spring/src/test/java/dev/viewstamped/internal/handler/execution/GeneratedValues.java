package dev.viewstamped.internal.handler.execution;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.Vector;
import java.util.WeakHashMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.internal.json.JsonType;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.json.mapper.ExactJson;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.TypeFactory;

import org.springframework.beans.BeanUtils;
import org.springframework.util.LinkedCaseInsensitiveMap;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Generates nested types and values from a seed, and verifies that each value is either
 * rejected with a path or indistinguishable after a round trip. The comparison exercises
 * both objects and is independent of {@link RoundTripCheck}.
 */
@SuppressWarnings({ "NullAway", "unchecked", "rawtypes" })
final class GeneratedValues {

	private static final JsonMapper MAPPER = ExactJson.mapper();

	private static final TypeFactory TYPES = MAPPER.getTypeFactory();

	private static final int DEPTH = 3;

	private static final List<Container<List<Object>>> COLLECTIONS = List.of(
			accepted(ArrayList::new, ArrayList.class, List.class, Collection.class),
			accepted(LinkedList::new, LinkedList.class, List.class, Deque.class, Queue.class),
			accepted(Vector::new, Vector.class, List.class),
			accepted((list) -> fill(new Stack<>(), list), Stack.class, List.class),
			accepted(CopyOnWriteArrayList::new, CopyOnWriteArrayList.class, List.class),
			accepted(List::copyOf, List.class, Collection.class),
			accepted((list) -> list.stream().toList(), List.class),
			accepted((list) -> Arrays.asList(list.toArray()), List.class),
			accepted((list) -> list.subList(0, list.size() / 2), List.class),
			accepted(Collections::unmodifiableList, List.class), accepted(Collections::synchronizedList, List.class),
			accepted(Collections::unmodifiableCollection, Collection.class),
			accepted(ArrayDeque::new, ArrayDeque.class, Deque.class, Queue.class),
			accepted(ConcurrentLinkedQueue::new, ConcurrentLinkedQueue.class, Queue.class),
			accepted(ConcurrentLinkedDeque::new, ConcurrentLinkedDeque.class, Deque.class),
			accepted(LinkedBlockingQueue::new, LinkedBlockingQueue.class, Queue.class),
			accepted(LinkedBlockingDeque::new, LinkedBlockingDeque.class),
			accepted((list) -> list.isEmpty() ? Collections.emptySet() : Collections.singleton(list.get(0)), Set.class),
			optional((list) -> fill(new LinkedBlockingQueue<>(4), list), BlockingQueue.class, Queue.class),
			optional((list) -> Collections.asLifoQueue(new ArrayDeque<>(list)), Queue.class));

	private static final List<Container<List<Object>>> COLLECTIONS_OF_KEYS = List.of(
			accepted(HashSet::new, HashSet.class, Set.class),
			accepted(LinkedHashSet::new, LinkedHashSet.class, Set.class), accepted(Set::copyOf, Set.class),
			accepted(CopyOnWriteArraySet::new, CopyOnWriteArraySet.class, Set.class),
			accepted((list) -> fill(ConcurrentHashMap.newKeySet(), list), Set.class),
			accepted((list) -> Collections.unmodifiableSet(new LinkedHashSet<>(list)), Set.class),
			accepted((list) -> Collections.unmodifiableSet(new TreeSet<>(list)), Set.class),
			accepted((list) -> mapOf(list).keySet(), Set.class),
			accepted((list) -> mapOf(list).values(), Collection.class),
			accepted(TreeSet::new, TreeSet.class, SortedSet.class, NavigableSet.class),
			accepted(ConcurrentSkipListSet::new, ConcurrentSkipListSet.class, SortedSet.class),
			accepted(PriorityQueue::new, PriorityQueue.class),
			accepted(PriorityBlockingQueue::new, PriorityBlockingQueue.class),
			readable(TreeSet::new, Set.class, Collection.class), readable(HashSet::new, Collection.class),
			readable((list) -> new TreeMap<>(mapOf(list)).keySet(), Set.class),
			readable((list) -> new TreeSet<>(list).descendingSet(), Set.class),
			optional(PriorityQueue::new, Queue.class),
			optional((list) -> Collections.synchronizedSet(new TreeSet<>(list)), Set.class),
			optional((list) -> fill(new TreeSet<>(Collections.reverseOrder()), list), TreeSet.class, SortedSet.class),
			optional((list) -> fill(new PriorityQueue<>(Collections.reverseOrder()), list), PriorityQueue.class),
			optional((list) -> fill(Collections.newSetFromMap(new IdentityHashMap<>()), list), Set.class));

	private static final List<Container<Map<Object, Object>>> MAPS = List.of(
			accepted(HashMap::new, HashMap.class, Map.class),
			accepted(LinkedHashMap::new, LinkedHashMap.class, Map.class),
			accepted(Hashtable::new, Hashtable.class, Map.class), accepted(Map::copyOf, Map.class),
			accepted(ConcurrentHashMap::new, ConcurrentHashMap.class, ConcurrentMap.class, Map.class),
			accepted(Collections::unmodifiableMap, Map.class), accepted(Collections::synchronizedMap, Map.class),
			accepted((map) -> map.entrySet()
				.stream()
				.map((entry) -> Collections.singletonMap(entry.getKey(), entry.getValue()))
				.findFirst()
				.orElse(Collections.emptyMap()), Map.class),
			accepted(TreeMap::new, TreeMap.class, SortedMap.class, NavigableMap.class),
			accepted(ConcurrentSkipListMap::new, ConcurrentSkipListMap.class, SortedMap.class),
			readable(TreeMap::new, Map.class), readable(ConcurrentSkipListMap::new, Map.class),
			readable((map) -> fill(new TreeMap<>(Collections.reverseOrder()), map), Map.class),
			optional((map) -> fill(new TreeMap<>(Collections.reverseOrder()), map), TreeMap.class, SortedMap.class),
			optional((map) -> fill(new LinkedHashMap<>(4, 1, true), map), LinkedHashMap.class, Map.class),
			optional((map) -> Collections.synchronizedMap(fill(new LinkedHashMap<>(4, 1, true), map)), Map.class),
			optional(IdentityHashMap::new, IdentityHashMap.class, Map.class),
			optional(WeakHashMap::new, WeakHashMap.class));

	private static final List<Container<List<Object>>> COLLECTIONS_OF_DAYS = List
		.of(accepted((list) -> fill((Set) EnumSet.noneOf(DayOfWeek.class), list), EnumSet.class, Set.class));

	private static final List<Container<Map<Object, Object>>> MAPS_OF_DAYS = List
		.of(accepted((map) -> fill((Map) new EnumMap<>(DayOfWeek.class), map), EnumMap.class, Map.class));

	private static final List<Container<Map<Object, Object>>> MAPS_OF_STRINGS = List.of(
			optional((map) -> fill((Map) new TreeMap<>(String.CASE_INSENSITIVE_ORDER), map), TreeMap.class, Map.class),
			optional((map) -> fill((Map) new LinkedCaseInsensitiveMap<>(), map), Map.class));

	private final Random random;

	private final Purpose purpose;

	private final List<Class<?>> holders;

	/** Whether the generated value consists only of parts that must be accepted. */
	private boolean required = true;

	private GeneratedValues(long seed, Purpose purpose, List<Class<?>> holders) {
		this.random = new Random(new Random(seed).nextLong());
		this.purpose = purpose;
		this.holders = holders;
	}

	/**
	 * Verify one value for each seed.
	 * @param holders generic classes that have a {@code content} field and a constructor
	 * that sets it
	 */
	static void verify(int seeds, Purpose purpose, List<Class<?>> holders) {
		int refused = 0;
		for (int seed = 0; seed < seeds; seed++) {
			GeneratedValues values = new GeneratedValues(seed, purpose, holders);
			Shape shape = values.holder(values.shape(DEPTH));
			try {
				refused += values.isAccepted(shape) ? 0 : 1;
			}
			catch (AssertionError | RuntimeException ex) {
				throw new AssertionError("Seed %s, %s: %s".formatted(seed, shape.type().toCanonical(), ex), ex);
			}
		}
		assertThat(refused).isBetween(1, seeds / 2);
	}

	private boolean isAccepted(Shape shape) {
		Object original = shape.values().get();
		JsonType type = new JsonType(MAPPER, shape.type());
		byte[] json;
		try {
			ValueCodec.of(shape.type(), MAPPER);
			json = type.writeLossless(new byte[0], original, this.purpose);
		}
		catch (IllegalArgumentException ex) {
			assertThat(this.required).as("refused: %s", ex.getMessage()).isFalse();
			assertThat(ex).hasMessageFindingMatch("(JSON: |^at )content");
			return false;
		}
		ValueCodec<Object> codec = ValueCodec.of(shape.type(), MAPPER);
		assertThat(codec.update(json, codec.decode(json))).as("value that was only read").isSameAs(json);
		shape.comparison().accept(original, type.read(json, 0));
		return true;
	}

	private Shape shape(int depth) {
		Shape key = key();
		boolean days = key.type().hasRawClass(DayOfWeek.class);
		return switch ((depth > 0) ? this.random.nextInt(11) : 0) {
			case 0 -> scalar();
			case 1, 2 -> holder(shape(depth - 1));
			case 3 -> this.random.nextBoolean() ? array(shape(depth - 1)) : optional(holder(shape(depth - 1)));
			case 4, 5 -> collection(pick(COLLECTIONS), shape(depth - 1));
			case 6, 7 -> collection(pick(COLLECTIONS_OF_KEYS), key);
			case 8, 9 -> map(pick(MAPS), key, shape(depth - 1));
			default -> key.type().hasRawClass(String.class) ? map(pick(MAPS_OF_STRINGS), key, scalar())
					: !days ? key : this.random.nextBoolean() ? map(pick(MAPS_OF_DAYS), key, shape(depth - 1))
							: collection(pick(COLLECTIONS_OF_DAYS), key);
		};
	}

	private Shape key() {
		return pick(List.of(scalar(String.class, () -> pick(List.of("a", "A", "m", "z", "", "ä\"\n", "😀"))),
				scalar(Long.class, () -> this.random.nextLong(-3, 200)),
				scalar(DayOfWeek.class, () -> pick(List.of(DayOfWeek.values())))));
	}

	private Shape scalar() {
		Supplier<Instant> instants = () -> Instant.ofEpochSecond(this.random.nextInt(),
				this.random.nextInt(1_000_000_000));
		return pick(List.of(key(), scalar(Integer.class, this.random::nextInt),
				scalar(Boolean.class, this.random::nextBoolean), scalar(Float.class, this.random::nextFloat),
				scalar(Double.class, () -> pick(List.of(-0.0, Double.NaN, 1e300, this.random.nextDouble()))),
				scalar(Character.class, () -> (char) this.random.nextInt(0x800)),
				scalar(BigInteger.class, () -> new BigInteger(100, this.random)),
				scalar(BigDecimal.class,
						() -> BigDecimal.valueOf(this.random.nextInt() * 100L, this.random.nextInt(-3, 20))),
				scalar(UUID.class, () -> new UUID(this.random.nextLong(), this.random.nextLong())),
				scalar(byte[].class, () -> new BigInteger(40, this.random).toByteArray()),
				scalar(int[].class, () -> this.random.ints(2).toArray()), scalar(Instant.class, instants),
				scalar(Instant.class, () -> pick(List.of(Instant.MIN, Instant.MAX))),
				scalar(LocalDate.class, () -> pick(List.of(LocalDate.MIN, LocalDate.MAX))),
				scalar(Duration.class, () -> Duration.ofNanos(this.random.nextLong())),
				scalar(LocalDate.class, () -> LocalDate.ofEpochDay(this.random.nextInt(100_000))),
				scalar(YearMonth.class, () -> YearMonth.of(this.random.nextInt(1, 3000), 2)),
				scalar(LocalDateTime.class, () -> LocalDateTime.ofInstant(instants.get(), ZoneOffset.UTC)),
				scalar(OffsetDateTime.class, () -> instants.get().atOffset(ZoneOffset.ofHours(-7))),
				scalar(ZonedDateTime.class, () -> instants.get().atZone(ZoneId.of("Europe/Berlin"))),
				scalar(Payment.class,
						() -> this.random.nextBoolean() ? new Cash(this.random.nextLong()) : new Card("1"))));
	}

	private static <T> Shape scalar(Class<T> type, Supplier<T> values) {
		return new Shape(TYPES.constructType(type), values,
				(original, copy) -> assertThat(copy).isEqualTo(original).hasSameClassAs(original));
	}

	private Shape holder(Shape content) {
		Class<?> type = pick(this.holders);
		Field field = ReflectionUtils.findField(type, "content");
		ReflectionUtils.makeAccessible(field);
		return new Shape(TYPES.constructParametricType(type, content.type()),
				() -> BeanUtils.instantiateClass(Stream.of(type.getDeclaredConstructors())
					.filter((constructor) -> constructor.getParameterCount() == 1)
					.findFirst()
					.orElseThrow(), content.values().get()),
				(original, copy) -> content.comparison()
					.accept(ReflectionUtils.getField(field, original), ReflectionUtils.getField(field, copy)));
	}

	private Shape optional(Shape content) {
		return new Shape(TYPES.constructReferenceType(Optional.class, content.type()),
				() -> elementsOf(content).stream().findFirst(), (original, copy) -> assertInOrder(content,
						((Optional<?>) original).stream().toList(), ((Optional<?>) copy).stream().toList()));
	}

	private Shape array(Shape element) {
		return new Shape(TYPES.constructArrayType(element.type()),
				() -> elementsOf(element).toArray((Object[]) Array.newInstance(element.type().getRawClass(), 0)),
				(original, copy) -> assertInOrder(element, List.of((Object[]) original), List.of((Object[]) copy)));
	}

	private Shape collection(Container<List<Object>> container, Shape element) {
		Class declared = declare(container);
		return new Shape(TYPES.constructCollectionType(declared, element.type()),
				() -> container.factory().apply(elementsOf(element)), (original, copy) -> {
					Collection<Object> first = (Collection<Object>) original;
					Collection<Object> second = (Collection<Object>) copy;
					assertElements(element, first, second, isOrdered(first));
					List<Object> added = Stream.<Object>generate(element.values()).limit(4).toList();
					assertSameUse(first, second, declared, (each) -> {
						List<Object> seen = new ArrayList<>();
						added.forEach(
								(one) -> seen.add((each instanceof Queue queue) ? queue.offer(one) : each.add(one)));
						return seen;
					}, (each) -> each.stream().map(added::indexOf).toList());
				});
	}

	private Shape map(Container<Map<Object, Object>> container, Shape key, Shape value) {
		Class declared = declare(container);
		return new Shape(TYPES.constructMapType(declared, key.type(), value.type()), () -> {
			Map<Object, Object> map = mapOf(elementsOf(key));
			map.replaceAll((each, same) -> value.values().get());
			return container.factory().apply(map);
		}, (original, copy) -> {
			Map<Object, Object> first = (Map<Object, Object>) original;
			Map<Object, Object> second = (Map<Object, Object>) copy;
			assertElements(key, first.keySet(), second.keySet(), isOrdered(first));
			new ArrayList<>(first.keySet())
				.forEach((each) -> value.comparison().accept(first.get(each), second.get(each)));
			List<Object> added = Stream.<Object>generate(key.values()).limit(4).toList();
			added.forEach((each) -> assertThat(second.containsKey(each)).isEqualTo(first.containsKey(each)));
			assertSameUse(first, second, declared,
					(each) -> added.stream().map((one) -> each.put(one, one) == null).toList(),
					(each) -> new ArrayList<>(each.keySet()));
		});
	}

	/**
	 * Apply the same modification to both containers, and compare the outcome and the
	 * resulting order.
	 */
	private <C> void assertSameUse(C original, C copy, Class<?> declared, Function<C, Object> modification,
			Function<C, Object> order) {
		if (this.purpose == Purpose.READ) {
			return;
		}
		Object outcome;
		try {
			outcome = modification.apply(original);
		}
		catch (UnsupportedOperationException unmodifiable) {
			return;
		}
		assertThat(modification.apply(copy)).isEqualTo(outcome);
		// The guide documents this exception
		boolean enumsBehindInterface = declared.isInterface() && (original instanceof EnumSet != copy instanceof EnumSet
				|| original instanceof EnumMap != copy instanceof EnumMap);
		if (isOrdered(original) && !enumsBehindInterface) {
			assertThat(order.apply(copy)).isEqualTo(order.apply(original));
		}
	}

	private static boolean isOrdered(Object container) {
		return !container.getClass().getName().matches(".*(\\.(Concurrent)?Hash.*|\\$(Set12|SetN|Map1|MapN))");
	}

	private static void assertElements(Shape element, Collection<?> original, Collection<?> copy, boolean ordered) {
		if (ordered) {
			assertInOrder(element, original, copy);
		}
		else {
			assertThat(copy.toArray()).containsExactlyInAnyOrder(original.toArray());
		}
	}

	private static void assertInOrder(Shape element, Collection<?> original, Collection<?> copy) {
		assertThat(copy).hasSameSizeAs(original);
		Iterator<?> copies = copy.iterator();
		original.forEach((each) -> element.comparison().accept(each, copies.next()));
	}

	private Class<?> declare(Container<?> container) {
		this.required &= container.requiredFor().contains(this.purpose);
		return pick(container.declared());
	}

	private List<Object> elementsOf(Shape element) {
		return Stream.<Object>generate(element.values())
			.limit(this.random.nextInt(4))
			.collect(Collectors.toCollection(ArrayList::new));
	}

	private <T> T pick(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

	private static Map<Object, Object> mapOf(List<Object> keys) {
		Map<Object, Object> map = new LinkedHashMap<>();
		keys.forEach((key) -> map.put(key, key));
		return map;
	}

	private static <C extends Collection<Object>> C fill(C collection, List<Object> elements) {
		collection.addAll(elements);
		return collection;
	}

	private static Map<Object, Object> fill(Map<Object, Object> map, Map<Object, Object> entries) {
		map.putAll(entries);
		return map;
	}

	private static <E> Container<E> accepted(Function<E, Object> factory, Class<?>... declared) {
		return new Container<>(factory, List.of(declared), Set.of(Purpose.STORE, Purpose.READ));
	}

	private static <E> Container<E> readable(Function<E, Object> factory, Class<?>... declared) {
		return new Container<>(factory, List.of(declared), Set.of(Purpose.READ));
	}

	private static <E> Container<E> optional(Function<E, Object> factory, Class<?>... declared) {
		return new Container<>(factory, List.of(declared), Set.of());
	}

	private record Shape(JavaType type, Supplier<?> values, BiConsumer<Object, Object> comparison) {
	}

	private record Container<E>(Function<E, Object> factory, List<Class<?>> declared, Set<Purpose> requiredFor) {
	}

	sealed interface Payment {

	}

	record Cash(long cents) implements Payment {
	}

	record Card(String number) implements Payment {
	}

}
