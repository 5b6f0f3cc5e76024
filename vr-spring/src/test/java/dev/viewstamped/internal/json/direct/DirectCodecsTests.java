package dev.viewstamped.internal.json.direct;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.viewstamped.internal.json.JsonType;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link DirectCodecs} covers the types that applications commonly use, and
 * that its codecs agree with Jackson on their values and on damaged JSON.
 */
class DirectCodecsTests {

	private static final byte[] NOTHING = {};

	private static final JsonMapper MAPPER = ExactJson.mapper();

	private static final Line LINE = new Line("a \"quoted\"\nname", -2, new BigDecimal("19.90"));

	static Stream<Object> commonValues() {
		Map<Status, Long> unsorted = new LinkedHashMap<>();
		unsorted.put(Status.PAID, 1L);
		unsorted.put(Status.OPEN, null);
		Cart cart = new Cart();
		cart.setOwner("ann");
		cart.lines.add(LINE);
		cart.sorted.putAll(Map.of(1, "a", 2, "b"));
		cart.setNotes(new TreeSet<>(Set.of("b", "a")));
		return Stream
			.of(LINE, cart, new Cart(), new Account("a", List.of(1L, 2L)),
					new Order(new UUID(1, 2), Status.OPEN, Instant.ofEpochMilli(1234), List.of(LINE, LINE),
							Map.of("a\t", "")),
					new Order(new UUID(0, 0), Status.PAID, Instant.EPOCH, List.of(), Map.of()),
					new Keyed(Map.of(-1L, 1.5), new EnumMap<>(Map.of(Status.PAID, 1L)), Map.of(new UUID(3, 4), true),
							new TreeMap<>(Map.of(LocalDate.EPOCH, Optional.empty()))),
					new Keyed(Map.of(), unsorted, Map.of(), new TreeMap<>()),
					new Containers(Set.of("a"), new LinkedList<>(Arrays.asList(1, null)), new int[] { 1, -1 },
							new Line[] { LINE, null }, Optional.of(List.of(new byte[] { 1 })),
							List.of(List.of(), List.of("["))),
					new Uncommon(ZonedDateTime.of(2026, 1, 2, 3, 4, 0, 0, ZoneId.of("Europe/Paris")),
							LocalDateTime.of(2026, 1, 2, 3, 4), Duration.ofMillis(1500), BigInteger.TEN.pow(30), 1.5f,
							(short) 7, '"', URI.create("a:b?c"), Currency.getInstance("EUR"), OptionalInt.empty(),
							new Sku("x")),
					new Drawing(List.of(new Circle(1), new Dot(), new Group(List.of(new Circle(2))))),
					new Book(new Page<>(List.of(LINE))), new Tree("a", List.of(new Tree("b", List.of()))),
					new Renamed("a"));
	}

	@ParameterizedTest
	@MethodSource("commonValues")
	void commonValuesAreWrittenAndReadDirectlyAsJacksonDoes(Object value) {
		JsonType type = typeOf(value);
		byte[] json = MAPPER.writeValueAsBytes(value);
		assertThat(type.writeDirect(NOTHING, value, Purpose.STORE)).isNotNull().asString().isEqualTo(text(json));
		assertThat(type.readDirect(json, 0, json.length)).isNotNull();
		assertSameAsJackson(type, json);
	}

	@ParameterizedTest
	@MethodSource("commonValues")
	void damagedJsonIsLeftToJacksonOrReadAsJacksonDoes(Object value) {
		JsonType type = typeOf(value);
		byte[] json = MAPPER.writeValueAsBytes(value);
		for (int i = 0; i < json.length; i++) {
			assertSameAsJackson(type, Arrays.copyOf(json, i));
			assertSameAsJackson(type,
					(text(json).substring(0, i) + text(json).substring(i + 1)).getBytes(StandardCharsets.UTF_8));
			for (char other : "0-.,:\"\\]} ".toCharArray()) {
				byte[] damaged = json.clone();
				damaged[i] = (byte) other;
				assertSameAsJackson(type, damaged);
			}
		}
	}

	private static void assertSameAsJackson(JsonType type, byte[] json) {
		Object direct = type.readDirect(json, 0, json.length);
		if (direct != null) {
			Object expected = Objects.requireNonNull(type.readWithJackson(json, 0, json.length));
			assertThat(RoundTripCheck.compare(direct, expected, Purpose.STORE, MAPPER.deserializationConfig()))
				.as(text(json))
				.isNull();
			assertThat(RoundTripCheck.compare(expected, direct, Purpose.STORE, MAPPER.deserializationConfig()))
				.as(text(json))
				.isNull();
		}
	}

	@Test
	void annotationsThatChangeTheFormatAreLeftToJackson() {
		assertThat(typeOf(new Formatted(1)).direct()).isNull();
	}

	@Test
	void verificationDoesNotPassMutablePartsOfTheValueToConstructors() {
		List<String> items = new ArrayList<>();
		Appending value = new Appending(items);
		assertThat(typeOf(value).writeDirect(NOTHING, value, Purpose.STORE)).isNull();
		assertThat(items).hasSize(1);
	}

	@Test
	void valueThatItsClassNormalizesIsNotChangedByReading() {
		ValueCodec<Sorting> codec = ValueCodec.of(Sorting.class, MAPPER);
		byte[] stored = "{\"items\":[\"b\",\"\",\"a\"]}".getBytes(StandardCharsets.UTF_8);
		Sorting value = Objects.requireNonNull(codec.decodeExact(stored));
		assertThat(codec.updateExact(stored, value, false)).isSameAs(stored);
		value.items().add("c");
		assertThat(codec.updateExact(stored, value, false)).asString().isEqualTo("{\"items\":[\"a\",\"b\",\"c\"]}");
	}

	@Test
	void changeToATransientFieldWithAccessorsIsWrittenBack() {
		ValueCodec<Bean> codec = ValueCodec.of(Bean.class, MAPPER);
		byte[] stored = codec.encode(new Bean());
		Bean value = Objects.requireNonNull(codec.decodeExact(stored));
		value.setCount(5);
		assertThat(codec.decode(codec.updateExact(stored, value, false)).getCount()).isEqualTo(5);
	}

	@Test
	void comparisonDoesNotDescendIntoACollectionAgainThroughItsElements() {
		assertThat(RoundTripCheck.compare(Sibling.listOf(20_000), Sibling.listOf(20_000), Purpose.STORE,
				MAPPER.deserializationConfig()))
			.isNull();
	}

	@Test
	void lazyInitializationByAGetterIsNotAChange() {
		ValueCodec<Bean> codec = ValueCodec.of(Bean.class, MAPPER);
		byte[] stored = text(codec.encode(new Bean())).replace("[]", "null").getBytes(StandardCharsets.UTF_8);
		assertThat(codec.updateExact(stored, Objects.requireNonNull(codec.decodeExact(stored)), false))
			.isSameAs(stored);
	}

	@Test
	void initializedCollectionReceivesEachElementEvenIfTheyAreEqual() {
		ValueCodec<Auction> codec = ValueCodec.of(Auction.class, MAPPER);
		Auction auction = new Auction();
		auction.prices.add(2);
		assertThat(((Total) codec.decode(codec.encode(auction)).prices).sum).isEqualTo(2);
		auction.bids.addAll(List.of(new Bid("ann", 1), new Bid("ann", 2)));
		assertThat(codec.decode(codec.encode(auction)).bids).hasSize(2);
	}

	@Test
	void largeStringIsWrittenAfterItsPrefix() {
		String text = "x".repeat(100_000);
		assertThat(typeOf(text).writeDirect(new byte[] { 'p' }, text, Purpose.STORE)).asString()
			.isEqualTo("p\"" + text + "\"");
	}

	private static JsonType typeOf(Object value) {
		return new JsonType(MAPPER, MAPPER.constructType(value.getClass()));
	}

	private static String text(byte[] json) {
		return new String(json, StandardCharsets.UTF_8);
	}

	enum Status {

		OPEN, PAID

	}

	record Line(String article, int quantity, BigDecimal price) {
	}

	record Order(UUID id, Status status, Instant placedAt, List<Line> lines, Map<String, String> attributes) {

		Order {
			lines = List.copyOf(lines);
		}

	}

	record Keyed(Map<Long, Double> numbers, Map<Status, Long> constants, Map<UUID, Boolean> ids,
			SortedMap<LocalDate, Optional<String>> days) {
	}

	record Containers(Set<String> set, LinkedList<Integer> linked, int[] numbers, @Nullable Line[] lines,
			Optional<List<byte[]>> optional, Collection<List<String>> nested) {
	}

	record Uncommon(ZonedDateTime zoned, LocalDateTime local, Duration duration, BigInteger large, float real,
			short small, char character, URI uri, Currency currency, OptionalInt optional, Sku sku) {
	}

	record Sku(@JsonValue String code) {
	}

	sealed interface Shape {

	}

	record Circle(int radius) implements Shape {
	}

	record Dot() implements Shape {
	}

	record Group(List<Shape> shapes) implements Shape {
	}

	record Drawing(List<Shape> shapes) {
	}

	record Page<T>(List<T> content) {
	}

	record Book(Page<Line> page) {
	}

	record Tree(String name, List<Tree> children) {
	}

	record Renamed(@JsonProperty("n") @JsonAlias("old") String name) {
	}

	record Formatted(@JsonFormat(shape = JsonFormat.Shape.STRING) int number) {
	}

	record Appending(List<String> items) {

		Appending {
			items.add("more");
		}

	}

	record Sorting(List<String> items) {

		Sorting {
			items.remove("");
			Collections.sort(items);
		}

	}

	static class Cart {

		private @Nullable String owner;

		private final List<Line> lines = new ArrayList<>();

		private final Map<Integer, String> sorted = new TreeMap<>(Comparator.reverseOrder());

		private Set<String> notes = new TreeSet<>();

		public @Nullable String getOwner() {
			return this.owner;
		}

		public void setOwner(@Nullable String owner) {
			this.owner = owner;
		}

		public List<Line> getLines() {
			return Collections.unmodifiableList(this.lines);
		}

		public void setNotes(Set<String> notes) {
			this.notes = notes;
		}

	}

	static class Bean {

		private transient int count;

		private @Nullable List<String> tags;

		public int getCount() {
			return this.count;
		}

		public void setCount(int count) {
			this.count = count;
		}

		public List<String> getTags() {
			this.tags = (this.tags != null) ? this.tags : new ArrayList<>();
			return this.tags;
		}

	}

	record Bid(String bidder, int price) {

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Bid bid && bid.bidder.equals(this.bidder);
		}

		@Override
		public int hashCode() {
			return this.bidder.hashCode();
		}

	}

	@SuppressWarnings("serial")
	static class Total extends ArrayList<Integer> {

		private transient int sum;

		@Override
		public boolean add(Integer price) {
			this.sum += price;
			return super.add(price);
		}

	}

	static final class Sibling {

		private final List<Sibling> all;

		private Sibling(List<Sibling> all) {
			this.all = all;
		}

		static List<Sibling> listOf(int size) {
			List<Sibling> all = new ArrayList<>();
			while (all.size() < size) {
				all.add(new Sibling(all));
			}
			return all;
		}

	}

	static class Auction {

		private final Set<Bid> bids = new TreeSet<>(Comparator.comparingInt(Bid::price));

		private final List<Integer> prices = new Total();

	}

	static final class Account {

		private final String name;

		private final List<Long> bookings;

		Account(String name, List<Long> bookings) {
			this.name = name;
			this.bookings = new ArrayList<>(bookings);
		}

	}

}
