package dev.viewstamped.service;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedQuery;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.ResolvableType;
import org.springframework.util.LinkedCaseInsensitiveMap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A value comes back behaving as it did, or is refused with a path.
 */
@SuppressWarnings({ "NullAway", "unchecked" })
class ValueBehaviourTests {

	private static final JsonMapper MAPPER = ExactJson.mapper();

	private static final List<Supplier<Object>> SUPPORTED = List.of(ArrayList::new, LinkedList::new, Vector::new,
			CopyOnWriteArrayList::new, ArrayDeque::new, PriorityQueue::new, ConcurrentLinkedQueue::new,
			LinkedBlockingQueue::new, PriorityBlockingQueue::new, HashSet::new, LinkedHashSet::new, TreeSet::new,
			CopyOnWriteArraySet::new, ConcurrentSkipListSet::new, HashMap::new, LinkedHashMap::new, TreeMap::new,
			Hashtable::new, ConcurrentHashMap::new, ConcurrentSkipListMap::new);

	private static final List<Supplier<Object>> SPECIAL = List.of(() -> new TreeMap<>(Collections.reverseOrder()),
			() -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER), () -> new TreeSet<>(Collections.reverseOrder()),
			() -> new PriorityQueue<>(Collections.reverseOrder()), () -> new LinkedBlockingQueue<>(3),
			() -> new ConcurrentSkipListMap<>(Collections.reverseOrder()), () -> new LinkedHashMap<>(4, 1, true),
			() -> Collections.synchronizedMap(new LinkedHashMap<>(4, 1, true)), IdentityHashMap::new,
			() -> Collections.synchronizedSet(new TreeSet<>()), LinkedCaseInsensitiveMap::new,
			() -> Collections.newSetFromMap(new IdentityHashMap<>()));

	static Stream<Object[]> containers() {
		return Stream.concat(SUPPORTED.stream(), SPECIAL.stream()).flatMap((factory) -> {
			Object sample = factory.get();
			return Stream.<Class<?>>of(sample.getClass(), Map.class, Set.class, List.class, Collection.class)
				.filter((declared) -> declared.isInstance(sample) && declared.getEnclosingClass() == null)
				.flatMap((declared) -> Stream.of(0, 2)
					.map((size) -> new Object[] { declared, sample.getClass(), size, factory }));
		});
	}

	@ParameterizedTest(name = "{1} of size {2} declared as {0}")
	@MethodSource("containers")
	void containerIsRefusedOrIndistinguishable(Class<?> declared, Class<?> actual, int size, Supplier<Object> factory) {
		Class<?>[] arguments = Collections.nCopies(declared.getTypeParameters().length, String.class)
			.toArray(Class<?>[]::new);
		Type type = ResolvableType
			.forClassWithGenerics(Box.class, ResolvableType.forClassWithGenerics(declared, arguments))
			.getType();
		Object original = factory.get();
		Stream.of("m", "c").limit(size).forEach((element) -> add(original, element));
		Object copy;
		try {
			ValueCodec<Box<Object>> codec = ValueCodec.of(type, MAPPER);
			copy = codec.decode(codec.encode(new Box<>(List.of(original)))).content().get(0);
		}
		catch (IllegalArgumentException ex) {
			assertThat(declared == actual && SUPPORTED.contains(factory)).as("supported, but %s", ex).isFalse();
			assertThat(ex).hasMessageContaining("content[");
			return;
		}
		boolean ordered = !actual.getSimpleName().matches("(Concurrent)?Hash(Set|Map|table)");
		assertThat(use(copy, ordered)).isEqualTo(use(original, ordered));
	}

	private static boolean add(Object container, String element) {
		return (container instanceof Map<?, ?> map) ? ((Map<String, String>) map).put(element, element) == null
				: (container instanceof LinkedBlockingQueue<?> queue)
						? ((LinkedBlockingQueue<String>) queue).offer(element)
						: ((Collection<String>) container).add(element);
	}

	private static List<Object> use(Object container, boolean ordered) {
		List<Object> seen = new ArrayList<>();
		Stream.of("z", "a", "M", new String("z"), "m").forEach((element) -> seen.add(add(container, element)));
		Collection<?> elements = (container instanceof Map<?, ?> map) ? map.keySet() : (Collection<?>) container;
		seen.add(ordered ? new ArrayList<>(elements) : new HashSet<>(elements));
		return seen;
	}

	@Test
	void encapsulatedClassKeepsItsElementsAndComparator() {
		ValueCodec<Order> codec = ValueCodec.of(Order.class, MAPPER);
		byte[] empty = codec.encode(new Order("1"));
		Order order = codec.decode(empty);
		order.lines.add("a");
		order.bids.putAll(Map.of(100, "x", 105, "y"));
		Order read = codec.decode(codec.update(empty, order));
		assertThat(read.getLines()).containsExactly("a");
		assertThat(read.bids.firstKey()).isEqualTo(105);
	}

	@Test
	void readingAnUnorderedSetChangesNothing() {
		ValueCodec<Team> codec = ValueCodec.of(Team.class, MAPPER);
		Team team = new Team(new HashSet<>());
		for (int i = 0; i < 50; i++) {
			Person person = new Person();
			person.number = i;
			team.people().add(person);
		}
		byte[] before = codec.encode(team);
		Team read = codec.decode(before);
		assertThat(codec.update(before, read)).isSameAs(before);
		read.people().iterator().next().number = -1;
		assertThat(codec.decode(codec.update(before, read)).people()).anyMatch((person) -> person.number == -1);
	}

	@Test
	void unknownPropertiesStayWithTheirElementsOfAnUnorderedSet() {
		ValueCodec<Team> codec = ValueCodec.of(Team.class, MAPPER);
		List<String> people = Stream.iterate(0, (i) -> i + 1)
			.limit(30)
			.map((i) -> "{\"later\":%1$s,\"number\":%1$s}".formatted(i))
			.toList();
		byte[] before = ("{\"people\":" + people + "}").getBytes(StandardCharsets.UTF_8);
		Team team = codec.decode(before);
		team.people().add(new Person());
		assertThat(codec.update(before, team)).asString().contains(people);
	}

	@Test
	void defaultsOfPropertiesAndOrderOfEnumSetAreNotLostSilently() {
		ValueCodec<Settings> codec = ValueCodec.of(Settings.class, MAPPER);
		Properties plain = new Properties();
		plain.setProperty("a", "b");
		Settings settings = new Settings(plain, Set.of(DayOfWeek.MONDAY));
		assertThat(codec.decode(codec.encode(settings))).isEqualTo(settings);
		assertThatExceptionOfType(IllegalArgumentException.class)
			.isThrownBy(() -> codec.encode(new Settings(new Properties(plain), Set.of())))
			.withMessageContaining("properties has defaults");
		assertThatExceptionOfType(IllegalArgumentException.class)
			.isThrownBy(() -> codec.encode(new Settings(plain, EnumSet.of(DayOfWeek.MONDAY))))
			.withMessageContaining("days keeps its elements in natural order");
	}

	@Test
	void sharedMutableObjectIsRefused() {
		Person person = new Person();
		assertThatExceptionOfType(IllegalArgumentException.class)
			.isThrownBy(() -> ValueCodec.of(Couple.class, MAPPER).encode(new Couple(person, person)))
			.withMessageContaining("second is a mutable object");
	}

	@Test
	void absentAndUnchangedPropertyIsNotWritten() {
		ValueCodec<Release1> older = ValueCodec.of(Release1.class, MAPPER);
		ValueCodec<Aliased> newer = ValueCodec.of(Aliased.class, MAPPER);
		byte[] stored = newer.encode(new Aliased("a@b", "new"));
		byte[] updated = older.update(stored, new Release1(older.decode(stored).mail(), "paid"));
		assertThat(newer.decode(updated)).isEqualTo(new Aliased("a@b", "paid"));
	}

	@Test
	void renameRecipeLetsNeighbouringReleasesReadEachOther() {
		ValueCodec<Release1> first = ValueCodec.of(Release1.class, MAPPER);
		ValueCodec<Release2> second = ValueCodec.of(Release2.class, MAPPER);
		ValueCodec<Aliased> third = ValueCodec.of(Aliased.class, MAPPER);
		byte[] stored = second.update(first.encode(new Release1("a", "1")), new Release2("b", "2"));
		assertThat(first.decode(stored)).isEqualTo(new Release1("b", "2"));
		stored = third.update(stored, new Aliased("b", "3"));
		assertThat(second.decode(stored)).isEqualTo(new Release2("b", "3"));
		stored = second.update(stored, new Release2("c", "4"));
		assertThat(third.decode(stored)).isEqualTo(new Aliased("c", "4"));
	}

	@Test
	void resultsFollowTheRulesOfStoredValues() {
		ServiceCopy replica = new ServiceCopy((state) -> new Reports());
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> replica.query(new Totals()))
			.withMessageContaining("sum is a java.math.BigDecimal");
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> replica.query(new FindPerson()))
			.withMessageContaining("@JsonTypeInfo");
		assertThat(replica.query(new Sorted()).keySet()).containsExactly("a", "b");
	}

	record Box<T>(List<T> content) {
	}

	record Settings(Properties properties, Set<DayOfWeek> days) {
	}

	record Team(HashSet<Person> people) {
	}

	record Couple(Person first, Person second) {
	}

	record Release1(String mail, String status) {
	}

	record Release2(@JsonProperty("mail") @JsonAlias("email") String email, String status) {
	}

	record Aliased(@JsonAlias("mail") String email, String status) {
	}

	record Totals() implements Query<Map<String, Object>> {
	}

	record Sorted() implements Query<Map<String, Integer>> {
	}

	record FindPerson() implements Query<Person> {
	}

	static class Person {

		int number;

	}

	static class Employee extends Person {

	}

	static class Order {

		final String id;

		private final List<String> lines = new ArrayList<>();

		private final SortedMap<Integer, String> bids = new TreeMap<>(Comparator.comparing((Integer price) -> -price));

		Order(String id) {
			this.id = id;
		}

		public List<String> getLines() {
			return Collections.unmodifiableList(this.lines);
		}

	}

	static class Reports {

		@ReplicatedQuery
		Map<String, Object> totals(Totals query) {
			return Map.of("sum", new BigDecimal("12345678901234567.89"));
		}

		@ReplicatedQuery
		Map<String, Integer> sorted(Sorted query) {
			return new TreeMap<>(Map.of("b", 1, "a", 2));
		}

		@ReplicatedQuery
		Person person(FindPerson query) {
			return new Employee();
		}

	}

}
