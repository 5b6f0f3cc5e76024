package dev.viewstamped.internal.handler.execution;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests that a value either behaves the same after a round trip or is rejected with a
 * path.
 */
@SuppressWarnings("NullAway")
class ValueBehaviourTests {

	private static final JsonMapper MAPPER = ExactJson.mapper();

	@ParameterizedTest
	@EnumSource(names = { "STORE", "READ" })
	@Tag("thorough")
	void generatedValueIsRefusedOrIndistinguishable(Purpose purpose) {
		GeneratedValues.verify(Integer.getInteger("values.seeds", 700), purpose,
				List.of(Box.class, Bean.class, Immutable.class));
	}

	@Test
	void viewsOfAFinalCollectionStillFollowIt() {
		Views views = new Views();
		views.lines.add("a");
		views.prices.put("a", 1);
		Views read = roundTrip(views);
		read.lines.add("b");
		read.prices.put("b", 2);
		assertThat(List.of(read.alias, read.before, read.view, read.names))
			.allSatisfy((view) -> assertThat(view).containsExactly("a", "b"));
	}

	@Test
	void sortedInitializerOfAModifiableFieldIsRetained() {
		Ranking ranking = new Ranking();
		ranking.bids.put(100, "a");
		ranking.names.add("m");
		ranking.days.add(DayOfWeek.FRIDAY);
		Ranking read = roundTrip(ranking);
		read.bids.put(105, "b");
		read.names.add("a");
		read.days.add(DayOfWeek.MONDAY);
		assertThat(read.bids.firstKey()).isEqualTo(105);
		assertThat(read.names).containsExactly("a", "m");
		assertThat(read.days).containsExactly(DayOfWeek.MONDAY, DayOfWeek.FRIDAY, DayOfWeek.SUNDAY);
		assertThat(Ranking.DEFAULT_DAYS).containsExactly(DayOfWeek.SUNDAY);
		ranking.names = new LinkedHashSet<>(List.of("z", "a"));
		assertThat(roundTrip(ranking).names).containsExactly("z", "a");
	}

	@Test
	void sharedInitializerOfAFinalFieldIsNotModified() {
		Ranking read = ValueCodec.<Ranking>of(Ranking.class, MAPPER)
			.decode("{\"shared\":[\"MONDAY\"]}".getBytes(StandardCharsets.UTF_8));
		assertThat(read.shared).containsExactly(DayOfWeek.MONDAY);
		assertThat(Ranking.DEFAULT_DAYS).containsExactly(DayOfWeek.SUNDAY);
	}

	@Test
	void classWithSeveralConstructorsIsReadWithTheLongest() {
		assertThat(roundTrip(new Account("a", 7)).limit).isEqualTo(7);
		Account old = ValueCodec.<Account>of(Account.class, MAPPER)
			.decode("{\"name\":\"a\"}".getBytes(StandardCharsets.UTF_8));
		assertThat(old.limit).isEqualTo(500);
		assertThatIllegalArgumentException().isThrownBy(() -> ValueCodec.of(Ambiguous.class, MAPPER))
			.withMessageContaining("it has no usable constructor");
	}

	@Test
	void abstractCollectionIsRefusedAtStartupUnlessItsFieldIsInitialized() {
		assertThatIllegalArgumentException().isThrownBy(() -> ValueCodec.of(Headers.class, MAPPER))
			.withMessageContaining("at values: org.springframework.util.MultiValueMap is abstract");
		Form form = new Form();
		form.values.add("a", "b");
		assertThat(roundTrip(form).values.getFirst("a")).isEqualTo("b");
	}

	@Test
	void setterWithASideEffectIsRefused() {
		Audited audited = new Audited();
		audited.setStatus("paid");
		assertThatIllegalArgumentException().isThrownBy(() -> roundTrip(audited))
			.withMessageContaining("changes is '1' but would be read back as '2'");
	}

	@Test
	void constructorThatChangesItsArgumentIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> roundTrip(new Growing(List.of())))
			.withMessageContaining("lines is '[more]'");
	}

	private static <T> T roundTrip(T value) {
		ValueCodec<T> codec = ValueCodec.of(value.getClass(), MAPPER);
		return codec.decode(codec.encode(value));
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
	void defaultsOfPropertiesAreRefused() {
		ValueCodec<Settings> codec = ValueCodec.of(Settings.class, MAPPER);
		Properties plain = new Properties();
		plain.setProperty("a", "b");
		Settings settings = new Settings(plain, EnumSet.of(DayOfWeek.MONDAY));
		assertThat(codec.decode(codec.encode(settings))).isEqualTo(settings);
		assertThatExceptionOfType(IllegalArgumentException.class)
			.isThrownBy(() -> codec.encode(new Settings(new Properties(plain), Set.of())))
			.withMessageContaining("properties has defaults");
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
		ServiceReplica replica = new ServiceReplica((state) -> new Reports());
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> replica.query(new Totals()))
			.withMessageContaining("sum is a java.math.BigDecimal");
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> replica.query(new FindPerson()))
			.withMessageContaining("@JsonTypeInfo");
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> replica.query(new Tags()))
			.withMessageContaining("tags is a java.util.HashSet");
		assertThat(replica.query(new Sorted()).keySet()).containsExactly("a", "b");
	}

	record Box<T>(T content) {
	}

	record Found(Map<String, byte[]> attributes, List<Release1> users) {
	}

	record Growing(List<String> lines) {

		Growing {
			lines = Stream.concat(lines.stream(), Stream.of("more")).toList();
		}

	}

	record Settings(Properties properties, Set<DayOfWeek> days) {
	}

	record Team(HashSet<Person> people) {
	}

	record Couple(Person first, Person second) {
	}

	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Release1(@Nullable String mail, String status) {
	}

	record Release2(@JsonProperty("mail") @JsonAlias("email") String email, String status) {
	}

	record Aliased(@JsonAlias("mail") String email, String status) {
	}

	record Totals() implements Query<Map<String, Object>> {
	}

	record Tags() implements Query<Map<String, Object>> {
	}

	record Sorted() implements Query<Map<String, Integer>> {
	}

	record FindPerson() implements Query<Person> {
	}

	static class Bean<T> {

		private T content;

		Bean() {
		}

		Bean(T initial) {
			this.content = initial;
		}

		public T getContent() {
			return this.content;
		}

		public void setContent(T content) {
			this.content = content;
		}

	}

	static class Immutable<T> {

		private final T content;

		Immutable(T content) {
			this.content = content;
		}

	}

	record Headers(MultiValueMap<String, String> values) {
	}

	static class Form {

		final MultiValueMap<String, String> values = new LinkedMultiValueMap<>();

	}

	static class Views {

		final List<String> lines = new ArrayList<>();

		final List<String> alias = this.lines;

		final List<String> before = Collections.unmodifiableList(this.lines);

		final Collection<String> view = Collections.unmodifiableCollection(this.lines);

		final Map<String, Integer> prices = new LinkedHashMap<>();

		final Set<String> names = this.prices.keySet();

	}

	static class Ranking {

		static final Set<DayOfWeek> DEFAULT_DAYS = EnumSet.of(DayOfWeek.SUNDAY);

		final Set<DayOfWeek> shared = DEFAULT_DAYS;

		SortedMap<Integer, String> bids = new TreeMap<>(Comparator.reverseOrder());

		Set<String> names = new TreeSet<>();

		Set<DayOfWeek> days = EnumSet.copyOf(DEFAULT_DAYS);

		public void setNames(Set<String> names) {
			this.names = names;
		}

	}

	static class Account {

		final String name;

		final int limit;

		Account(String name) {
			this(name, 500);
		}

		Account(String name, int limit) {
			this.name = name;
			this.limit = limit;
		}

	}

	static class Ambiguous {

		final long cents;

		Ambiguous(String text) {
			this(Long.parseLong(text));
		}

		Ambiguous(long amount) {
			this.cents = amount;
		}

	}

	static class Audited {

		int changes;

		String status;

		public void setStatus(String status) {
			this.status = status;
			this.changes++;
		}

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
		Map<String, Object> tags(Tags query) {
			return Map.of("tags", new HashSet<>(Set.of("a")));
		}

		@ReplicatedQuery
		Person person(FindPerson query) {
			return new Employee();
		}

	}

}
