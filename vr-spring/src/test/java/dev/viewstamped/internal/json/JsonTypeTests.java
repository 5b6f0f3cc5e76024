package dev.viewstamped.internal.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the {@code DirectCodec} of a {@link JsonType} behaves exactly like Jackson.
 */
class JsonTypeTests {

	private static final byte[] NOTHING = {};

	private static final List<String> STRINGS = List.of("", "a", "plain text, with 7 words {and} [signs]: ?", "\"",
			"\\", "a\nb", "späße", "\u4f60\u597d", "\ud83d\ude00", "a?b", "?", "\u0141", "\u007f", "1234567\u0000",
			"\ufffd", "a\u2028b");

	private static final List<Instant> INSTANTS = List.of(Instant.EPOCH, Instant.ofEpochSecond(1_700_000_000),
			Instant.ofEpochSecond(1_700_000_000, 120_000_000), Instant.ofEpochSecond(-1, 1), Instant.MIN, Instant.MAX);

	private static final List<Double> DOUBLES = List.of(0.0, -0.0, 1.5, 1e300, -4.9e-324, 100.0, 8.41E21, Double.NaN,
			Double.NEGATIVE_INFINITY);

	private static final List<BigDecimal> DECIMALS = List.of(BigDecimal.ZERO, new BigDecimal("-1.50"),
			new BigDecimal("1E+30"), new BigDecimal("0.000000001"), BigDecimal.valueOf(Long.MIN_VALUE, 7));

	private final JsonMapper mapper = ExactJson.mapper();

	private final Random random = new Random(7);

	@Test
	void recordsAreWrittenAndReadAsTheMapperDoes() {
		JsonType type = type(Everything.class);
		for (int i = 0; i < 5000; i++) {
			Everything value = new Everything(text(), number(), this.random.nextBoolean() ? null : number(),
					(int) number(), this.random.nextBoolean() ? null : (int) number(), this.random.nextBoolean(),
					this.random.nextBoolean() ? null : this.random.nextBoolean(),
					this.random.nextBoolean() ? null : pick(INSTANTS), new Position((int) number(), text()),
					this.random.nextBoolean() ? null : new Empty(), pick(DOUBLES), pick(DECIMALS),
					new UUID(this.random.nextLong(), number()), LocalDate.ofEpochDay(this.random.nextInt()),
					pick(List.of(Color.values())));
			byte[] written = type.writeLossless(NOTHING, value, Purpose.READ);
			assertThat(written).isEqualTo(this.mapper.writeValueAsBytes(value));
			assertThat(type.read(written, 0)).isEqualTo(value);
		}
	}

	@Test
	void instantsAreWrittenAndReadDirectlyAsTheMapperDoes() {
		JsonType type = type(Instant.class);
		for (int i = 0; i < 2000; i++) {
			Instant instant = Instant.ofEpochSecond(this.random.nextLong(-100_000_000_000L, 400_000_000_000L),
					this.random.nextInt(1000) * (long) pick(List.of(0, 1, 1000, 1_000_000, 999_999)));
			byte[] json = this.mapper.writeValueAsBytes(instant);
			assertThat(type.writeDirect(NOTHING, instant, Purpose.STORE)).isEqualTo(json);
			assertThat(type.readDirect(json, 0, json.length)).isEqualTo(instant);
		}
	}

	private @Nullable String text() {
		return this.random.nextInt(8) == 0 ? null : pick(STRINGS);
	}

	private long number() {
		long number = this.random.nextLong() >> this.random.nextInt(Long.SIZE);
		return this.random.nextInt(8) == 0 ? pick(List.of(Long.MIN_VALUE, Long.MAX_VALUE, 0L, 10L, -1L)) : number;
	}

	private <T> T pick(List<T> values) {
		return values.get(this.random.nextInt(values.size()));
	}

	@Test
	void scalarsAreWrittenAndReadAsTheMapperDoes() {
		for (Object value : List.of("a", "\u00e4", 0, -1, Integer.MIN_VALUE, Integer.MAX_VALUE, 0L, -7L, Long.MIN_VALUE,
				Long.MAX_VALUE, 999_999_999_999_999_999L, true, false, Instant.EPOCH, 1.5, List.of(1))) {
			JsonType type = type(value.getClass());
			byte[] written = type.writeLossless(NOTHING, value, Purpose.READ);
			assertThat(written).isEqualTo(this.mapper.writeValueAsBytes(value));
			if (!(value instanceof List)) {
				assertThat(type.read(written, 0)).isEqualTo(value);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3, 100 })
	void bytesAreWrittenAndReadAsTheMapperDoes(int length) {
		byte[] value = new byte[length];
		this.random.nextBytes(value);
		JsonType type = type(byte[].class);
		byte[] written = type.writeLossless(NOTHING, value, Purpose.READ);
		assertThat(written).isEqualTo(this.mapper.writeValueAsBytes(value));
		assertThat(type.readDirect(written, 0, written.length)).isEqualTo(value);

	}

	@Test
	void prefixBytesArePreserved() {
		assertThat(type(Position.class).writeLossless(new byte[] { 0, 9 }, new Position(1, "a"), Purpose.STORE))
			.isEqualTo("\0\t{\"line\":1,\"text\":\"a\"}".getBytes(StandardCharsets.US_ASCII));
		assertThat(type(Double.class).write(new byte[] { 9 }, 1.5))
			.isEqualTo("\t1.5".getBytes(StandardCharsets.US_ASCII));
		assertThat(type(Position.class).read("xx{\"line\":1,\"text\":\"a\"}".getBytes(StandardCharsets.US_ASCII), 2))
			.isEqualTo(new Position(1, "a"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"line\":1,\"text\":\"a\"}", "{\"text\":\"a\",\"line\":1}", "{\"line\":1}", "{}",
			" { \"line\" : 1 , \"text\" : \"a\" } ", "{\"line\":1,\"text\":\"a\",\"more\":2}",
			"{\"line\":1,\"text\":\"a\\u0041\\n\"}", "{\"line\":1,\"text\":null}", "{\"line\":null,\"text\":\"a\"}",
			"{\"line\":\"1\",\"text\":1}", "{\"line\":1.0,\"text\":\"a\"}", "{\"line\":01,\"text\":\"a\"}",
			"{\"line\":-0,\"text\":\"a\"}", "{\"line\":2147483648,\"text\":\"a\"}", "{\"line\":-,\"text\":\"a\"}",
			"{\"line\":1,\"text\":\"a\"}}", "{\"line\":1,\"text\":\"a\"} 1", "{\"line\":1,\"text\":\"a", "{\"line\":1",
			"{\"line\":1,\"text\":a}", "null", "", "[]", "{\"line\":1,\"line\":2,\"text\":\"a\"}",
			"{\"line\":-7,\"text\":\"a\"}", "{\"line\":1,\"text\":\"forbidden\"}" })
	void readOutcomeMatchesMapperForAnyInput(String json) {
		byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
		assertThat(outcome(() -> type(Position.class).read(bytes, 0)))
			.isEqualTo(outcome(() -> this.mapper.readValue(bytes, Position.class)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "9223372036854775807", "9223372036854775808", "-9223372036854775809",
			"18446744073709551617", "92233720368547758081", "00", "1e2", "--1" })
	void readOutcomeMatchesMapperForBoundaryNumbers(String json) {
		byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
		assertThat(outcome(() -> type(Long.class).read(bytes, 0)))
			.isEqualTo(outcome(() -> this.mapper.readValue(bytes, Long.class)));
	}

	private static String outcome(java.util.function.Supplier<@Nullable Object> read) {
		try {
			return "read " + read.get();
		}
		catch (JacksonException ex) {
			return ex.getClass() + ex.getOriginalMessage();
		}
	}

	@Test
	void malformedStringsFallBackToMapper() {
		for (byte[] text : new byte[][] { { (byte) 0xc3 }, { (byte) 0xed, (byte) 0xa0, (byte) 0x80 },
				{ (byte) 0xc0, (byte) 0x80 }, { (byte) 0xff, 'a' }, { 'a', (byte) 0xe4 } }) {
			byte[] json = "{\"line\":1,\"text\":\"xxxxx\"}".getBytes(StandardCharsets.US_ASCII);
			System.arraycopy(text, 0, json, 18, text.length);
			assertThat(outcome(() -> type(Position.class).read(json, 0)))
				.isEqualTo(outcome(() -> this.mapper.readValue(json, Position.class)));
		}
	}

	@Test
	void recordsWithJacksonCustomizationsAreWrittenAsTheMapperDoes() {
		for (Object value : List.of(new Renamed(1), new Without("a", 0), new Short("a"), new AsText("a"),
				new Sparse(null), new Made("a"), new Inherits("a"), new InheritsDefault(null), new OneEntry(),
				new Generic<>("a"), new Chain(1, null), new Annotated(Size.SMALL), new Listed(List.of("a")),
				new Maybe(Optional.of("a")))) {
			byte[] json = type(value.getClass()).writeDirect(NOTHING, value, Purpose.STORE);
			if (json != null) {
				assertThat(json).as("%s", value).isEqualTo(this.mapper.writeValueAsBytes(value));
				assertThat(this.mapper.readValue(json, value.getClass())).isEqualTo(value);
			}
		}
	}

	/**
	 * The record's fields are written, not the values that its methods return.
	 */
	@Test
	void methodsOfRecordsAreNotCalled() {
		assertThat(type(Overridden.class).direct()).isNotNull();
		for (String text : List.of("a", "\n")) {
			byte[] json = type(Overridden.class).writeLossless(NOTHING, new Overridden(text), Purpose.STORE);
			assertThat(json).isEqualTo(this.mapper.writeValueAsBytes(new Overridden(text)));
			assertThat(type(Overridden.class).read(json, 0)).isEqualTo(new Overridden(text));
		}
	}

	@Test
	void recordsWhoseConstructorChangesValuesFallBackToMapper() {
		assertThat(type(Trimmed.class).writeDirect(NOTHING, new Trimmed("a"), Purpose.STORE)).isNotNull();
		assertThat(type(Counted.class).writeDirect(NOTHING, new Counted(1), Purpose.STORE)).isNull();
	}

	private JsonType type(Class<?> type) {
		return new JsonType(this.mapper, this.mapper.constructType(type));
	}

	record Everything(@Nullable String text, long wide, @Nullable Long maybeWide, int number,
			@Nullable Integer maybeNumber, boolean flag, @Nullable Boolean maybeFlag, @Nullable Instant instant,
			Position position, @Nullable Empty empty, double real, BigDecimal decimal, UUID id, LocalDate date,
			Color color) {

	}

	record Position(int line, @Nullable String text) {

		Position {
			if ("forbidden".equals(text)) {
				throw new IllegalArgumentException("'text' is forbidden");
			}
		}

		Position(String text) {
			this(0, text);
		}

		static Position valueOf(String text) {
			return new Position(text);
		}

	}

	record Empty() {

	}

	enum Color {

		RED, BLUE {

			@Override
			public String toString() {
				return "the sky";
			}

		}

	}

	enum Size {

		@JsonProperty("s")
		SMALL

	}

	record Annotated(Size size) {

	}

	record Trimmed(String text) {

		Trimmed {
			text = text.trim();
		}

	}

	record Counted(int number) {

		Counted {
			number++;
		}

	}

	record Overridden(String text) {

		@Override
		public String text() {
			throw new IllegalStateException("not to be called");
		}

		public String getText() {
			throw new IllegalStateException("not to be called");
		}

		public boolean isEmpty() {
			throw new IllegalStateException("not to be called");
		}

		@Override
		public String toString() {
			return this.text;
		}

	}

	record Renamed(@JsonProperty("n") int number) {

	}

	record Without(String text, @JsonIgnore int number) {

	}

	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Sparse(@Nullable String text) {

	}

	record Short(String text) {

		@JsonValue
		String value() {
			return this.text;
		}

	}

	record AsText(String text) {

		@Override
		@JsonProperty("other")
		public String text() {
			return this.text;
		}

	}

	record Made(String text) {

		@JsonCreator
		static Made of(String text) {
			return new Made(text);
		}

	}

	interface Sparing {

		@JsonInclude(JsonInclude.Include.NON_NULL)
		default @Nullable String getText() {
			return null;
		}

	}

	record InheritsDefault(@Nullable String text) implements Sparing {

	}

	record OneEntry() implements Map.Entry<String, String> {

		@Override
		public String getKey() {
			return "key";
		}

		@Override
		public String getValue() {
			return "value";
		}

		@Override
		public String setValue(String value) {
			return value;
		}

	}

	interface Named {

		@JsonProperty("name")
		String text();

	}

	record Inherits(String text) implements Named {

	}

	record Generic<T>(T value) {

	}

	record Chain(int number, @Nullable Chain next) {

	}

	record Listed(List<String> texts) {

	}

	record Maybe(Optional<String> text) {

	}

}
