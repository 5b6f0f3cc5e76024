package dev.viewstamped.internal.json;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.viewstamped.ValueType;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests that values survive a round trip through {@link ValueCodec} unchanged.
 */
class ValueCodecTests {

	private static final JsonMapper MAPPER = ExactJson.mapper();

	static final List<Object> VALUES = List.of("", "a\"\\\n\u0000\ud83d\ude00\ud800", 5, Long.MIN_VALUE, -0.0,
			Double.NaN, 1.1f, new BigDecimal("1.00"), new BigDecimal("1E+3"),
			BigInteger.TWO.pow(4096).subtract(BigInteger.ONE), BigInteger.TEN.pow(10_000), true, 'x',
			UUID.fromString("01234567-89ab-cdef-0123-456789abcdef"), Color.RED, Color.BLUE, Instant.MIN,
			Instant.ofEpochSecond(5, 123_456_789), LocalDate.MAX, LocalDateTime.MIN, Duration.ofSeconds(-1, 1),
			Period.of(1, 2, 3), YearMonth.of(2024, 2), OffsetDateTime.parse("2024-06-01T12:00:00.000000001+02:00"),
			ZonedDateTime.parse("2024-06-01T12:00:00+02:00[Europe/Berlin]"), new Date(5), Locale.GERMANY,
			Currency.getInstance("EUR"), URI.create("a:b"), new Item("a", new BigDecimal("1.10"), Color.BLUE),
			new Item(null, null, null),
			new Cart(List.of(new Item("a", null, null)), Map.of("n", 1, "t", List.of("x", 1.5, true))),
			new Cart(List.of(), Map.of("x".repeat(100_000), "y".repeat(100_000))),
			new Maybe(Optional.empty(),
					Optional.of(List.of(new Maybe(Optional.of("a"), Optional.empty(), OptionalInt.of(7)))),
					OptionalInt.empty()),
			new Collections(new TreeMap<>(Map.of("b", 1, "a", 2)), new TreeSet<>(Set.of("b", "a")),
					new LinkedHashSet<>(List.of("z", "b", "a")), new EnumMap<>(Map.of(Color.BLUE, Set.of(1, 2, 3))),
					EnumSet.allOf(Color.class), Map.of(7L, "a"), new HashMap<>(Map.of(LocalDate.EPOCH, Color.RED))),
			new Pair<>(1, "b"), new Bounds(new Pair<>(LocalDate.EPOCH, BigDecimal.TEN)), new Circle(1.5),
			new Drawing(List.of(new Circle(1), new Square(2), Dot.SMALL), new Circle(3)), new Nothing(), new Shown("a"),
			new Described(JsonNodeFactory.instance.objectNode().put("n", 5).put("d", new BigDecimal("1.10"))));

	@ParameterizedTest
	@FieldSource("VALUES")
	void decodedValueEqualsOriginal(Object value) {
		ValueCodec<Object> codec = codec(
				(value instanceof Enum<?> constant) ? constant.getDeclaringClass() : value.getClass());
		byte[] bytes = codec.encode(value);
		assertThat(codec.decode(bytes)).isEqualTo(value);
		assertThat(codec.update(bytes, codec.decode(bytes))).isSameAs(bytes);
	}

	@Test
	void objectsWithoutEqualsSurviveRoundTrip() {
		assertRoundTrip(new Arrays2(new byte[] { 1 }, new int[][] { { 1 }, {} }, new String[] { "a", null }));
		assertRoundTrip(new Shared(new AtomicLong(5), Pattern.compile("a+"), new StringBuilder("x")));
		Account account = new Account("a", 7);
		account.deposit(5);
		Account other = assertRoundTrip(account);
		assertThat(other.balance).isEqualTo(5);
		assertThat(other.limits).containsExactly(7);
		Bean bean = new Bean();
		bean.setName("n");
		bean.getTags().add("t");
		assertThat(assertRoundTrip(bean).getTags()).containsExactly("t");
	}

	private static <T> T assertRoundTrip(T value) {
		ValueCodec<T> codec = codec(value.getClass());
		byte[] bytes = codec.encode(value);
		T read = codec.decode(bytes);
		assertThat(read).usingRecursiveComparison()
			.ignoringFields("calls")
			.withEqualsForType((left, right) -> left.toString().equals(right.toString()), Pattern.class)
			.withEqualsForType((left, right) -> left.compareTo(right) == 0, StringBuilder.class)
			.isEqualTo(value);
		assertThat(codec.update(bytes, read)).isSameAs(bytes);
		return read;
	}

	@Test
	void valuesOfParameterizedTypesSurviveRoundTrip() {
		assertRoundTripAs(new ValueType<List<Item>>() {
		}, List.of(new Item("a", null, null)));
		assertRoundTripAs(new ValueType<Map<String, Object>>() {
		}, Map.of("a", List.of(1, "b", Map.of("c", false))));
		assertRoundTripAs(new ValueType<Object>() {
		}, "a");
		assertRoundTripAs(new ValueType<Shape>() {
		}, new Square(2));
		assertRoundTripAs(new ValueType<Pair<Shape, Optional<Shape>>>() {
		}, new Pair<>(new Square(2), Optional.of(Dot.LARGE)));
		assertRoundTripAs(new ValueType<SortedMap<String, Item[]>>() {
		}, new TreeMap<>());
	}

	private static <T> void assertRoundTripAs(ValueType<T> type, T value) {
		ValueCodec<T> codec = codec(type.type());
		assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
	}

	/**
	 * Values are stored as plain JSON, so that other tools can read them.
	 */
	@Test
	void valuesArePlainJson() {
		assertThat(json(new Cart(List.of(new Item("ä", new BigDecimal("1.10"), Color.BLUE)), Map.of())))
			.isEqualTo("{\"items\":[{\"name\":\"ä\",\"price\":1.10,\"color\":\"BLUE\"}],\"attributes\":{}}");
		assertThat(json(new Drawing(List.of(new Circle(1), Dot.SMALL), new Circle(3)))).isEqualTo(
				"{\"shapes\":[{\"@type\":\"Circle\",\"radius\":1.0},[\"Dot\",\"SMALL\"]],\"first\":{\"radius\":3.0}}");
	}

	private static String json(Object value) {
		return new String(codec(value.getClass()).encode(value), StandardCharsets.UTF_8);
	}

	@Test
	void decodedCollectionsAreMutable() {
		ValueCodec<Cart> codec = codec(Cart.class);
		byte[] bytes = codec.encode(new Cart(List.of(), Map.of()));
		Cart cart = codec.decode(bytes);
		cart.items().add(new Item("a", null, null));
		cart.attributes().put("b", 1);
		assertThat(codec.decode(codec.update(bytes, cart))).isEqualTo(cart);
	}

	@Test
	void unknownOrMissingPropertiesAreAccepted() {
		ValueCodec<Item> codec = codec(Item.class);
		assertThat(codec.decode(bytes("{\"price\":1.10,\"later\":{\"name\":[1]},\"name\":\"a\",\"color\":null}")))
			.isEqualTo(new Item("a", new BigDecimal("1.10"), null));
		assertThat(codec.decode(bytes("{\"name\":\"a\"}"))).isEqualTo(new Item("a", null, null));
	}

	@Test
	void messageShortensWhatItQuotes() {
		String text = "x".repeat(100_000);
		for (String json : List.of("{\"color\":\"%s\"}", "{\"price\":\"%s\"}", "{\"%s\":1}")) {
			assertThatIllegalArgumentException().isThrownBy(() -> codec(Item.class).decode(bytes(json.formatted(text))))
				.satisfies((ex) -> assertThat(ex.getMessage()).hasSizeLessThan(3000));
		}
	}

	@Test
	void unreadableValueIsReportedWithPath() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> codec(Cart.class).decode(bytes("{\"items\":[{},{\"color\":\"PINK\"}]}")))
			.withMessageContaining("A stored " + Cart.class.getName() + " cannot be read: items[1].color")
			.withMessageContaining("PINK");
		assertThatIllegalArgumentException().isThrownBy(() -> codec(Cart.class).decode(bytes("null")));
		assertThatIllegalArgumentException().isThrownBy(() -> codec(Cart.class).decode(bytes("{")));
		assertThatIllegalArgumentException().isThrownBy(() -> codec(Deep.class).decode(bytes("{}")))
			.withMessageContaining("-Xss");
		assertThatIllegalArgumentException().isThrownBy(() -> codec(Strict.class).decode(bytes("{}")))
			.withMessageContaining("'name' must not be null");
	}

	@Test
	void onlyDeeplyImmutableValuesAreImmutable() {
		for (Object value : List.of("a", 1, 1.5, BigDecimal.ONE, UUID.randomUUID(), Color.BLUE, Instant.EPOCH,
				ZonedDateTime.now(), new Item("a", null, null), new Circle(1), new Holder(new Square(1), null))) {
			assertThat(codec(Object.class).isImmutable(value)).as("%s", value).isTrue();
		}
		for (Object value : List.of(new Cart(List.of(), Map.of()), new byte[0], new Date(), new ArrayList<>(),
				new Account("a", 1), new Pair<>(1, 2))) {
			assertThat(codec(Object.class).isImmutable(value)).as("%s", value).isFalse();
		}
	}

	private static <T> ValueCodec<T> codec(Type type) {
		return ValueCodec.of(type, MAPPER);
	}

	private static byte[] bytes(String json) {
		return json.getBytes(StandardCharsets.UTF_8);
	}

	enum Color {

		RED, BLUE {

			@Override
			public String toString() {
				return "the \"sky\"";
			}

		}

	}

	record Item(@Nullable String name, @Nullable BigDecimal price, @Nullable Color color) {

	}

	record Cart(List<Item> items, Map<@Nullable String, Object> attributes) {

	}

	record Maybe(Optional<String> text, Optional<List<Maybe>> others, OptionalInt number) {

	}

	record Collections(SortedMap<String, Integer> sorted, SortedSet<String> sortedSet, Set<String> ordered,
			Map<Color, Set<Integer>> byColor, EnumSet<Color> colors, Map<Long, String> byNumber,
			HashMap<LocalDate, Color> byDate) {

	}

	record Pair<A, B>(A left, B right) {

	}

	record Bounds(Pair<LocalDate, BigDecimal> pair) {

	}

	sealed interface Shape permits Circle, Angular, Dot {

	}

	sealed interface Angular extends Shape permits Square {

	}

	record Circle(double radius) implements Shape {

	}

	record Square(int side) implements Angular {

	}

	enum Dot implements Shape {

		SMALL, LARGE

	}

	record Drawing(List<Shape> shapes, Circle first) {

	}

	record Holder(Angular angular, @Nullable Holder next) {

	}

	record Deep() {

		Deep {
			throw new StackOverflowError("as deep as it goes");
		}

	}

	record Strict(String name) {

		Strict {
			Objects.requireNonNull(name, "'name' must not be null");
		}

	}

	record Nothing() {

	}

	record Shown(String text) {

		@Override
		public String text() {
			return this.text + "!";
		}

		public String getFirst() {
			throw new IllegalStateException("not to be called");
		}

	}

	record Described(ObjectNode node) {

	}

	record Arrays2(byte[] bytes, int[][] numbers, @Nullable String[] texts) {

	}

	record Shared(AtomicLong number, Pattern pattern, StringBuilder text) {

	}

	/**
	 * An object with behavior but no getters.
	 */
	static class Account {

		private final String id;

		private final List<Integer> limits;

		private long balance;

		private transient int calls;

		Account(String id, int limit) {
			this(id, new ArrayList<>(List.of(limit)));
		}

		@JsonCreator
		Account(String id, List<Integer> limits) {
			this.id = id;
			this.limits = limits;
		}

		void deposit(long amount) {
			this.balance += amount;
			this.calls++;
		}

		@Override
		public String toString() {
			return this.id + this.calls;
		}

	}

	static class Bean {

		private final List<String> tags = new ArrayList<>();

		private @Nullable String name;

		public List<String> getTags() {
			return this.tags;
		}

		public @Nullable String getName() {
			return this.name;
		}

		public void setName(@Nullable String name) {
			this.name = name;
		}

		public String getFirstTag() {
			return this.tags.get(0);
		}

	}

}
