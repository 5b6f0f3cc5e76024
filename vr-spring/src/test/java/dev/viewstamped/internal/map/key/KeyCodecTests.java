package dev.viewstamped.internal.map.key;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link KeyCodec}.
 */
class KeyCodecTests {

	private final Random random = new Random(7);

	@Test
	void stringIsEncodedAsUtf8() {
		assertThat(new KeyCodec<>(String.class).encode("späße")).isEqualTo("späße".getBytes(StandardCharsets.UTF_8));
		assertThat(new KeyCodec<>(String.class).encode("sixteen letters.")).hasSize(16);
		assertThat(new KeyCodec<>(UUID.class).encode(new UUID(1, 2))).hasSize(16);
		assertThat(new KeyCodec<>(Long.class).encode(100L)).hasSize(2);
	}

	/**
	 * Later releases must be able to read the keys that this release wrote.
	 */
	@Test
	void encodedFormatIsStable() {
		assertBytes(5, "8105");
		assertBytes(-300L, "7dfed4");
		assertBytes(BigInteger.ONE.shiftLeft(1015), "ff817f80" + "00".repeat(126));
		assertBytes(-1.5, "77c007ffffffffffff");
		assertBytes(new BigDecimal("-120.50"), "7f7efdcfced0cbd18102");
		assertBytes(true, "8101");
		assertBytes(new UUID(1, -2), "0000000000000001fffffffffffffffe");
		assertBytes(Instant.ofEpochSecond(256, 7), "8201008107");
		assertBytes(LocalDate.of(1970, 1, 3), "8102");
		assertBytes(Color.RED, "53464500");
		assertBytes(new Place(new Name("a\0"), -1, null, BigDecimal.ONE), "0101620100017f000181018101312f80");
	}

	@SuppressWarnings("unchecked")
	private static <K> void assertBytes(K key, String hex) {
		assertThat(HexFormat.of().formatHex(new KeyCodec<>((Class<K>) key.getClass()).encode(key))).isEqualTo(hex);
	}

	@Test
	void stringsAreOrderedByCodePoint() {
		Comparator<String> byCodePoint = (left, right) -> Arrays.compare(left.codePoints().toArray(),
				right.codePoints().toArray());
		List<String> strings = List.of("", "\0", "\0\0", "\0a", "a", "a\0", "a\0b", "ab", "a b", "ä", "\u007f",
				"\u0080", "\u07ff", "\u0800", "\uffff", "\ue000", "\ud83d\ude00", "\ud7ff", "?", "z");
		assertOrder(String.class, byCodePoint, strings);
		assertOrder(Name.class, Comparator.comparing(Name::text, byCodePoint),
				strings.stream().map(Name::new).toList());
	}

	@Test
	void unpairedSurrogateIsRejected() {
		for (String text : List.of("\ud83d", "a?\ude00", "\ude00\ud83d")) {
			assertThatIllegalArgumentException().isThrownBy(() -> new KeyCodec<>(String.class).encode(text))
				.withMessageContaining("an unpaired surrogate")
				.withMessageContaining("BreakIterator");
			assertThatIllegalArgumentException().isThrownBy(() -> new KeyCodec<>(Name.class).encode(new Name(text)));
		}
	}

	/**
	 * A key of the wrong type must be rejected, because the next reader of the map could
	 * not decode it.
	 */
	@Test
	@SuppressWarnings({ "rawtypes", "unchecked" })
	void keyOfAnotherTypeIsRefused() {
		for (Class<?> type : List.of(Integer.class, int.class, Name.class)) {
			KeyCodec codec = new KeyCodec<>(type);
			assertThatIllegalArgumentException().isThrownBy(() -> codec.encode("a"))
				.withMessageStartingWith("'a' is a java.lang.String, not a ");
		}
		assertThat(new KeyCodec<>(int.class).encode(5)).isEqualTo(new KeyCodec<>(Integer.class).encode(5));
		KeyCodec strings = new KeyCodec<>(String.class);
		assertThatIllegalArgumentException().isThrownBy(() -> strings.encode(5));
	}

	@Test
	void integersAreOrderedNumerically() {
		List<Long> longs = samples(() -> this.random.nextLong() >> this.random.nextInt(Long.SIZE), Long.MIN_VALUE,
				Long.MAX_VALUE, -1L, 0L, 1L, -256L, -257L, 255L, 256L);
		assertOrder(Long.class, Comparator.naturalOrder(), longs);
		assertOrder(Integer.class, Comparator.naturalOrder(), longs.stream().map(Long::intValue).toList());
		assertOrder(Short.class, Comparator.naturalOrder(), longs.stream().map(Long::shortValue).toList());
		assertOrder(Byte.class, Comparator.naturalOrder(), longs.stream().map(Long::byteValue).toList());
		assertOrder(BigInteger.class, Comparator.naturalOrder(), samples(
				() -> new BigInteger(this.random.nextInt(3000), this.random)
					.multiply(BigInteger.valueOf(this.random.nextInt(3) - 1)),
				BigInteger.ONE.shiftLeft(1007), BigInteger.ONE.shiftLeft(1008), BigInteger.ONE.shiftLeft(1008).negate(),
				BigInteger.ONE.shiftLeft(1008).not(), BigInteger.ONE.shiftLeft(40_000), BigInteger.valueOf(-1)));
	}

	@Test
	void decimalsAreOrderedNumerically() {
		List<Double> doubles = samples(() -> Double.longBitsToDouble(this.random.nextLong()), 0.0, -0.0, Double.NaN,
				Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, -Double.MIN_VALUE, 1.0, 1.5);
		assertOrder(Double.class, Comparator.naturalOrder(), doubles);
		assertOrder(Float.class, Comparator.naturalOrder(), doubles.stream().map(Double::floatValue).toList());
		assertOrder(BigDecimal.class, Comparator.<BigDecimal>naturalOrder().thenComparing(BigDecimal::scale), samples(
				() -> new BigDecimal(BigInteger.valueOf(this.random.nextInt(4001) - 2000), this.random.nextInt(9) - 4),
				new BigDecimal("1.0"), new BigDecimal("1.00"), new BigDecimal("0.00"), new BigDecimal("-1.0"),
				new BigDecimal("-1.00"), new BigDecimal("1E+2000000000"), new BigDecimal("-1E-2000000000"),
				new BigDecimal(BigInteger.TEN.pow(1000).subtract(BigInteger.ONE), 500)));
	}

	@Test
	void otherScalarsAreOrderedAsExpected() {
		assertOrder(Boolean.class, Comparator.naturalOrder(), List.of(true, false));
		assertOrder(UUID.class, Comparator.comparing(UUID::toString),
				samples(() -> new UUID(this.random.nextLong(), this.random.nextLong())));
		assertOrder(Color.class, Comparator.comparing(Color::name), List.of(Color.values()));
		Supplier<Instant> instants = () -> Instant.ofEpochSecond(this.random.nextInt(), this.random.nextInt());
		assertOrder(Instant.class, Comparator.naturalOrder(),
				samples(instants, Instant.MIN, Instant.MAX, Instant.EPOCH));
		assertOrder(LocalDate.class, Comparator.naturalOrder(), samples(
				() -> LocalDate.ofEpochDay(this.random.nextInt(100_000) - 50_000), LocalDate.MIN, LocalDate.MAX));
	}

	@Test
	void recordsAreOrderedComponentByComponent() {
		Comparator<@Nullable Name> names = Comparator.nullsFirst(Comparator.comparing(Name::text));
		Comparator<Place> places = Comparator.comparing(Place::name, names)
			.thenComparing(Place::floor)
			.thenComparing(Place::color, Comparator.nullsFirst(Comparator.comparing(Color::name)))
			.thenComparing(Place::price, Comparator.nullsFirst(Comparator.naturalOrder()));
		assertOrder(Place.class, places,
				samples(() -> new Place(
						oneOrNull(new Name(""), new Name("\0"), new Name("a"), new Name("ab"), new Name("a\0b")),
						this.random.nextInt(5) - 2, oneOrNull(Color.RED, Color.BLUE), oneOrNull(new BigDecimal("-1.5"),
								new BigDecimal("-1"), BigDecimal.ONE, BigDecimal.TEN, new BigDecimal("1.5")))));
	}

	/**
	 * Keys are encoded from the record's fields, regardless of what its accessors return.
	 */
	@Test
	void accessorsOfRecordsAreNotCalled() {
		KeyCodec<Shown> codec = new KeyCodec<>(Shown.class);
		assertThat(codec.decode(codec.encode(new Shown("a")))).isEqualTo(new Shown("a"));
	}

	@Test
	void unsupportedKeyTypeReportsComponentAndRemedy() {
		assertThatIllegalArgumentException().isThrownBy(() -> new KeyCodec<>(Order.class))
			.withMessageContaining("keys of " + Order.class.getName() + ": 'customer.tags' has the type java.util.List")
			.withMessageContaining("Use strings, numbers");
		assertThatIllegalArgumentException().isThrownBy(() -> new KeyCodec<>(OffsetDateTime.class))
			.withMessageContaining("keys of java.time.OffsetDateTime");
		assertThatIllegalArgumentException().isThrownBy(() -> new KeyCodec<>(Chain.class))
			.withMessageContaining("'next' has the type " + Chain.class.getName() + ", which contains itself");
		assertThatIllegalArgumentException().isThrownBy(() -> new KeyCodec<>(Object.class));
		assertThatIllegalArgumentException().isThrownBy(() -> new KeyCodec<>(byte[].class))
			.withMessageContaining("byte[]");
	}

	@Test
	void keysCanBeReadAsWiderNumericTypes() {
		byte[] bytes = new KeyCodec<>(Old.class).encode(new Old(-7, 1.5f, "a"));
		assertThat(new KeyCodec<>(Wider.class).decode(bytes)).isEqualTo(new Wider(-7L, 1.5, "a"));
		assertThat(new KeyCodec<>(BigInteger.class).decode(new KeyCodec<>(Long.class).encode(Long.MIN_VALUE)))
			.isEqualTo(BigInteger.valueOf(Long.MIN_VALUE));
	}

	@Test
	void unreadableKeyIsReportedWithReason() {
		assertUnreadable(new KeyCodec<>(Color.class).encode(Color.BLUE), Fewer.class, "no constant of", "BLUE");
		assertUnreadable(new KeyCodec<>(Old.class).encode(new Old(1, 1, "a")), Name.class,
				"a different " + Name.class.getName());
		assertUnreadable(new KeyCodec<>(Name.class).encode(new Name("a")), TwoNames.class, "fewer components");
		assertUnreadable(new KeyCodec<>(TwoNames.class).encode(new TwoNames("a", "b")), Name.class, "more components");
		assertUnreadable(new KeyCodec<>(Long.class).encode(Long.MAX_VALUE), Integer.class, "overflow");
		assertUnreadable(new KeyCodec<>(Name.class).encode(new Name("")), Strict.class, "must not be empty");
	}

	private static void assertUnreadable(byte[] bytes, Class<?> type, String... reasons) {
		assertThatIllegalArgumentException().isThrownBy(() -> new KeyCodec<>(type).decode(bytes))
			.satisfies((ex) -> assertThat(ex.getMessage()).contains(reasons)
				.contains("Do not change the enum constants or record components"));
	}

	/**
	 * Verify that the encoded keys sort as the comparator does, that distinct keys have
	 * distinct encodings, and that every key survives a round trip.
	 */
	private static <K> void assertOrder(Class<K> type, Comparator<? super K> order, List<K> keys) {
		KeyCodec<K> codec = new KeyCodec<>(type);
		assertThat(keys).allSatisfy((key) -> assertThat(codec.decode(codec.encode(key))).isEqualTo(key));
		List<K> sorted = keys.stream().sorted(order).distinct().toList();
		List<byte[]> bytes = sorted.stream().map(codec::encode).toList();
		for (int i = 1; i < sorted.size(); i++) {
			assertThat(Arrays.compareUnsigned(bytes.get(i - 1), bytes.get(i)))
				.as("%s before %s", sorted.get(i - 1), sorted.get(i))
				.isNegative();
		}
	}

	@SafeVarargs
	private static <T> List<T> samples(Supplier<T> source, T... special) {
		List<T> all = new ArrayList<>();
		for (T each : special) {
			all.add(each);
		}
		for (int i = 0; i < 1000; i++) {
			all.add(source.get());
		}
		return all;
	}

	@SafeVarargs
	private final <T> @Nullable T oneOrNull(T... values) {
		int index = this.random.nextInt(values.length + 1);
		return (index < values.length) ? values[index] : null;
	}

	enum Color {

		RED, GREEN {

			@Override
			public String toString() {
				return "grass";
			}

		},
		BLUE

	}

	enum Fewer {

		RED

	}

	record Name(String text) {

	}

	record TwoNames(String text, String other) {

	}

	record Strict(String text) {

		Strict {
			if (text.isEmpty()) {
				throw new IllegalStateException("'text' must not be empty");
			}
		}

	}

	record Shown(String text) {

		@Override
		public String text() {
			return this.text + "!";
		}

	}

	record Place(@Nullable Name name, int floor, @Nullable Color color, @Nullable BigDecimal price) {

	}

	record Customer(String name, List<String> tags) {

	}

	record Order(long id, Customer customer) {

	}

	record Chain(int number, Chain next) {

	}

	record Old(int number, float real, String text) {

	}

	record Wider(Long number, double real, String text) {

	}

}
