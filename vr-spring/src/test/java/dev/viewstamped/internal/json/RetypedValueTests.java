package dev.viewstamped.internal.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.std.ToStringSerializer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Writes the edge values of each scalar type, and reads them as every other type.
 */
@SuppressWarnings("JavaUtilDate")
class RetypedValueTests {

	private static final JsonMapper MAPPER = ExactJson.mapper();

	private static final LocalDateTime TIME = LocalDateTime.of(2027, 1, 3, 10, 15, 30, 100_000_000);

	private static final List<Object> VALUES = List.of("", " ", "a", "01067", "5", "true", "NaN", "1.50", "ab==",
			"abcd efgh", " MONDAY", "2027-01-03T10:15", "2027-01-03T10:15:30+02:00",
			"0A1B2C3D-0000-4000-8000-00000000000F", 'a', '7', true, false, (byte) -128, (byte) 1, (short) 200,
			Short.MAX_VALUE, 0, 1, 5, 2027, 30_000, 16_777_217, Integer.MIN_VALUE, 1_798_971_330_000L, (1L << 53) + 1,
			Long.MAX_VALUE, BigInteger.TEN.pow(30), 0.1f, Float.MAX_VALUE, Float.MIN_VALUE, Float.NaN, 0.1, -0.0, 2.0,
			0.123456789012, 131072.01, 1234567.88, new BigDecimal("90071992547409.93"), 2e23, Double.MAX_VALUE,
			Double.MIN_VALUE, Double.NaN, Double.NEGATIVE_INFINITY, new BigDecimal("19.99"), new BigDecimal("20.00"),
			new BigDecimal("1E+400"), new BigDecimal("1E-400"), new BigDecimal("0.12345678901234567891"),
			new UUID(-1, 2), DayOfWeek.MONDAY, Month.MAY, Instant.EPOCH, Instant.MAX, TIME.toInstant(ZoneOffset.UTC),
			TIME, LocalDateTime.MIN, TIME.toLocalDate(), LocalDate.MAX, TIME.toLocalTime(), LocalTime.MIDNIGHT,
			TIME.atOffset(ZoneOffset.ofHours(2)), TIME.atOffset(ZoneOffset.UTC),
			TIME.atOffset(ZoneOffset.ofHours(2)).toOffsetTime(), TIME.atZone(ZoneId.of("Europe/Berlin")), Year.of(2027),
			YearMonth.of(2027, 1), MonthDay.of(2, 29), Duration.ofMillis(30_001), Duration.ofDays(-2), Period.ofDays(2),
			Period.of(1, 2, 3), ZoneOffset.ofHours(2), new Date(1_798_971_330_120L), URI.create("http://a/b"),
			new byte[] { 1, -2 });

	private static final List<Class<?>> TYPES = VALUES.stream().<Class<?>>map(Object::getClass).distinct().toList();

	@Test
	void eachValueIsReadExactlyOrNotAtAll() {
		List<String> changed = new ArrayList<>();
		for (Class<?> type : TYPES) {
			JsonType reader = new JsonType(MAPPER, MAPPER.getTypeFactory().constructParametricType(Holder.class, type));
			for (Object value : VALUES) {
				byte[] json = MAPPER.writeValueAsBytes(new Holder<>(value));
				Object read = readWithJackson(reader, json).map((it) -> ((Holder<?>) it).value()).orElse(null);
				Object direct = reader.readDirect(json, 0, json.length);
				boolean exact = (type == value.getClass()) ? Objects.deepEquals(read, value)
						: readWithJackson(reader, json).isEmpty() || (read != null && isSame(value, read));
				if (!exact || (direct != null && !Objects.deepEquals(((Holder<?>) direct).value(), read))) {
					changed.add("%s as %s: %s, or directly %s".formatted(new String(json, StandardCharsets.UTF_8),
							type.getSimpleName(), read, direct));
				}
			}
		}
		assertThat(changed).isEmpty();
	}

	@Test
	void eachKeyOfAMapIsReadExactlyOrNotAtAll() {
		List<String> changed = new ArrayList<>();
		for (Class<?> type : TYPES) {
			JsonType reader = new JsonType(MAPPER,
					MAPPER.getTypeFactory().constructMapType(Map.class, type, Integer.class));
			for (Object key : VALUES) {
				byte[] json = MAPPER.writeValueAsBytes(Map.of(key, 1));
				Optional<Object> read = readWithJackson(reader, json);
				Object direct = reader.readDirect(json, 0, json.length);
				boolean exact = read.map((map) -> withoutPadding(map).equals(withoutPadding(Map.of(key, 1))))
					.orElse(type != key.getClass());
				if (!exact || (direct != null && !read.equals(Optional.of(direct)))) {
					changed.add("%s as %s: %s, or directly %s".formatted(new String(json, StandardCharsets.UTF_8),
							type.getSimpleName(), read, direct));
				}
			}
		}
		assertThat(changed).isEmpty();
	}

	/** Return whether two values are the same number, or have identical JSON or text. */
	private static boolean isSame(Object written, Object read) {
		if (read instanceof Temporal && !(written instanceof Number) && written.toString().equals(read.toString())) {
			return true;
		}
		JsonNode first = MAPPER.readTree(MAPPER.writeValueAsString(written));
		JsonNode second = MAPPER.readTree(MAPPER.writeValueAsString(read));
		if (first.isNumber() && second.isNumber()) {
			return first.decimalValue().compareTo(second.decimalValue()) == 0
					|| (read instanceof Double number && new BigDecimal(number).compareTo(first.decimalValue()) == 0);
		}
		return withoutPadding(written).equals(withoutPadding(read));
	}

	private static String withoutPadding(Object value) {
		return MAPPER.writeValueAsString(value)
			.replaceAll("(:\\d\\d)(\\.\\d*?)0*(?!\\d)", "$1$2")
			.replaceAll("(:\\d\\d)\\.(?!\\d)", "$1");
	}

	private static Optional<Object> readWithJackson(JsonType reader, byte[] json) {
		try {
			return Optional.ofNullable(reader.readWithJackson(json, 0, json.length));
		}
		catch (JacksonException ex) {
			return Optional.empty();
		}
	}

	static Stream<Arguments> losslessForms() {
		return Stream.of(Arguments.of("5", 5L), Arguments.of("5", 5.0), Arguments.of("5", BigInteger.valueOf(5)),
				Arguments.of("0.1", 0.1), Arguments.of("19.99", new BigDecimal("19.99")), Arguments.of("\"a\"", "a"),
				Arguments.of("1.9999999999999998E23", 2e23), Arguments.of("2.0E23", 2e23),
				Arguments.of("\"2027-01-03T10:15:30.100Z\"", TIME.atOffset(ZoneOffset.UTC)),
				Arguments.of("\"2027-01-03T11:15:30.1+02:00[Europe/Berlin]\"", TIME.atZone(ZoneId.of("Europe/Berlin"))),
				Arguments.of("[1,2]", new double[] { 1, 2 }), Arguments.of("[\"NaN\"]", new float[] { Float.NaN }),
				Arguments.of("\"CANCELED\"", Status.CANCELLED), Arguments.of("7", Coded.SEVEN),
				Arguments.of("{}", new Count(0)), Arguments.of("1067", new Id(1067)), Arguments.of("2", new Weight(2)),
				Arguments.of("{\"value\":\"5\"}", new QuotedDouble(5)),
				Arguments.of("{\"id\":\"5\"}", new QuotedId(new Id(5))), Arguments.of("0.1", new Weight(0.1)),
				Arguments.of("\"NaN\"", OptionalDouble.of(Double.NaN)), Arguments.of("5", OptionalLong.of(5)),
				Arguments.of("null", OptionalInt.empty()), Arguments.of("{\"count\":5}", new AsText(null, 5, null)));
	}

	@ParameterizedTest
	@MethodSource("losslessForms")
	void widenedTypeAndDeclaredFormStillWork(String json, Object expected) {
		assertThat(decode(json, expected.getClass())).isEqualTo(expected);
	}

	static Stream<Arguments> lossyForms() {
		return Stream.of(Arguments.of("[19.99]", long[].class), Arguments.of("[9007199254740993]", double[].class),
				Arguments.of("[200]", byte[].class), Arguments.of("[null]", int[].class),
				Arguments.of("[5]", String[].class), Arguments.of("[2027,1,3]", LocalDate.class),
				Arguments.of("{\"value\":null}", Count.class), Arguments.of("{\"value\":\"01067\"}", Count.class),
				Arguments.of("\"0\"", Status.class), Arguments.of("\"01067\"", Id.class),
				Arguments.of("19.99", Id.class), Arguments.of("9007199254740993", Weight.class),
				Arguments.of("0.12345678901234567891", Weight.class), Arguments.of("\"01067\"", OptionalInt.class),
				Arguments.of("9007199254740993", OptionalDouble.class),
				Arguments.of("{\"time\":1700000000000}", AsText.class),
				Arguments.of("{\"count\":\"01067\"}", AsText.class), Arguments.of("{\"count\":null}", AsText.class),
				Arguments.of("{\"day\":5}", AsText.class));
	}

	@ParameterizedTest
	@MethodSource("lossyForms")
	void otherFormIsUnreadable(String json, Class<?> type) {
		assertThatIllegalArgumentException().isThrownBy(() -> decode(json, type)).withMessageContaining("migrate()");
	}

	@Test
	void messageNamesThePropertyButNotItsValue() {
		assertThatIllegalArgumentException().isThrownBy(() -> decode("{\"value\":\"01067\"}", Count.class))
			.withMessageContaining("value: ")
			.withMessageNotContaining("1067");
	}

	@Test
	void elementsOfAListAreChecked() {
		JavaType strings = MAPPER.getTypeFactory().constructCollectionType(List.class, String.class);
		assertThatExceptionOfType(JacksonException.class).isThrownBy(() -> MAPPER.readValue("[5]", strings));
	}

	@Test
	void declaredFormatsAreRead() {
		Formatted value = new Formatted(Instant.ofEpochSecond(5), 7, 8, TIME.toLocalDate(), Status.CANCELLED);
		ValueCodec<Formatted> codec = ValueCodec.of(Formatted.class, MAPPER);
		assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
	}

	@Test
	void customizedMapperReadsItsOwnFormAndTheEarlierOne() {
		JsonMapper mapper = ExactJson
			.mapper(List.of((builder) -> builder.enable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)));
		for (Object value : List.of(TIME, TIME.toInstant(ZoneOffset.UTC), Duration.ofSeconds(5))) {
			assertThat((Object) mapper.readValue(mapper.writeValueAsString(value), value.getClass())).isEqualTo(value);
			assertThat((Object) mapper.readValue(MAPPER.writeValueAsString(value), value.getClass())).isEqualTo(value);
		}
	}

	private static Object decode(String json, Class<?> type) {
		return ValueCodec.of(type, MAPPER).decode(json.getBytes(StandardCharsets.UTF_8));
	}

	record Holder<T>(T value) {
	}

	record Count(int value) {
	}

	record Id(@JsonValue long value) {

		@JsonCreator
		Id {
		}

	}

	record QuotedId(@JsonFormat(shape = JsonFormat.Shape.STRING) Id id) {
	}

	record QuotedDouble(@JsonFormat(shape = JsonFormat.Shape.STRING) double value) {
	}

	record Weight(@JsonValue double value) {

		@JsonCreator
		Weight {
		}

	}

	record AsText(@JsonFormat(shape = JsonFormat.Shape.STRING) @Nullable Instant time,
			@JsonFormat(shape = JsonFormat.Shape.STRING) long count,
			@JsonFormat(pattern = "dd.MM.uuuu") @Nullable LocalDate day) {
	}

	record Formatted(@JsonFormat(shape = JsonFormat.Shape.NUMBER) Instant time,
			@JsonFormat(shape = JsonFormat.Shape.STRING) long count,
			@JsonSerialize(using = ToStringSerializer.class) long id, @JsonFormat(pattern = "dd.MM.uuuu") LocalDate day,
			@JsonFormat(shape = JsonFormat.Shape.NUMBER) Status status) {
	}

	enum Status {

		@JsonAlias("CANCELED")
		CANCELLED

	}

	enum Coded {

		SEVEN;

		@JsonValue
		int code() {
			return 7;
		}

	}

}
