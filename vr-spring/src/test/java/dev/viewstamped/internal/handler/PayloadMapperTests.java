package dev.viewstamped.internal.handler;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.Query;
import dev.viewstamped.internal.json.UnreadableJsonException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link PayloadMapper}.
 */
class PayloadMapperTests {

	private final PayloadMapper mapper = new PayloadMapper();

	@Test
	void commandIsEnvelopeNameAndJson() {
		byte[] payload = this.mapper.encode("späße.put", commandType(Put.class), new Put("k", 7));
		byte[] name = "späße.put".getBytes(StandardCharsets.UTF_8);
		assertThat(payload).startsWith(0, 0, name.length);
		assertThat(new String(payload, 3, payload.length - 3, StandardCharsets.UTF_8))
			.isEqualTo("späße.put{\"key\":\"k\",\"amount\":7}");
		assertThat(PayloadMapper.nameIn(payload)).isEqualTo("späße.put");
		assertThat(this.mapper.decode(payload, commandType(Put.class))).isEqualTo(new Put("k", 7));
	}

	@Test
	void commandWithAllValueTypesSurvivesRoundTrip() {
		Everything everything = new Everything(Instant.ofEpochSecond(5, 123_456_789), Duration.ofMillis(1500),
				LocalDate.of(2024, 2, 29), ZonedDateTime.parse("2024-06-01T12:00:00+02:00[Europe/Berlin]"),
				UUID.fromString("01234567-89ab-cdef-0123-456789abcdef"), new BigDecimal("1.50"), Optional.of("x"),
				Optional.empty(), List.of(new Put("a", 1)), Map.of("b", 2L, "a", 1L), Set.of("z", "y"), Color.RED,
				null);
		MessageType type = commandType(Everything.class);
		assertThat(this.mapper.decode(this.mapper.encode("x", type, everything), type)).isEqualTo(everything);
	}

	@Test
	void commandWithoutPropertiesSurvivesRoundTrip() {
		MessageType type = commandType(Nothing.class);
		assertThat(this.mapper.decode(this.mapper.encode("x", type, new Nothing()), type)).isEqualTo(new Nothing());
	}

	@Test
	void jacksonLengthLimitsDoNotApply() {
		MessageType type = commandType(Names.class);
		Names names = new Names(Set.of("x".repeat(100_000)));
		assertThat(this.mapper.decode(this.mapper.encode("x", type, names), type)).isEqualTo(names);
		assertRoundTrip(Number.class, BigInteger.TEN.pow(10_000));
	}

	@Test
	void collectionResultsSurviveRoundTrip() {
		assertRoundTrip(Collections.class, Map.of(Color.RED, Set.of(Color.BLUE, Color.GREEN), Color.BLUE, Set.of()));
		assertRoundTrip(EnumSets.class, EnumSet.of(Color.BLUE, Color.RED));
		assertRoundTrip(StringSets.class, Set.of("a", "b", "c"));
	}

	@Test
	void decodedSetsPreserveWrittenOrder() {
		MessageType type = commandType(Names.class);
		Names names = (Names) this.mapper.decode(payload("{\"names\":[\"zz\",\"b\",\"a\",\"zy\"]}"), type);
		assertThat(names.names()).containsExactly("zz", "b", "a", "zy");
	}

	@Test
	void propertiesThatAreUnknownOrMissingAreAccepted() {
		for (String json : List.of("{\"key\":\"k\"}", "{\"key\":\"k\",\"amount\":0,\"newer\":[1]}")) {
			assertThat(this.mapper.decode(payload(json), commandType(Put.class))).isEqualTo(new Put("k", 0));
		}
	}

	@Test
	void unreadableCommandReportsPathWithoutClassNames() {
		assertThatExceptionOfType(UnreadableJsonException.class)
			.isThrownBy(() -> this.mapper.decode(payload("{\"amount\":\"many\"}"), commandType(Put.class)))
			.withMessage("Put cannot be read from JSON at amount");
		assertThatExceptionOfType(UnreadableJsonException.class)
			.isThrownBy(() -> this.mapper.decode(payload("{"), commandType(Put.class)))
			.withMessageStartingWith("Put cannot be read from JSON");
		assertThatExceptionOfType(UnreadableJsonException.class)
			.isThrownBy(() -> this.mapper.decode(payload("null"), commandType(Put.class)))
			.withMessage("Put cannot be read from null");
		assertThatExceptionOfType(UnreadableJsonException.class)
			.isThrownBy(() -> this.mapper.decode(payload(""), commandType(Put.class)));
	}

	@Test
	void nameInTruncatedPayloadIsNull() {
		assertThat(PayloadMapper.nameIn(new byte[0])).isNull();
		assertThat(PayloadMapper.nameIn(new byte[] { 0 })).isNull();
		assertThat(PayloadMapper.nameIn(new byte[] { 0, 0, 2, 'a' })).isNull();
		assertThat(PayloadMapper.nameIn(new byte[] { 0, (byte) 0xff, (byte) 0xff, 'a' })).isNull();
		assertThat(PayloadMapper.nameIn(new byte[] { 0, 0, 1, 'a' })).isEqualTo("a");
	}

	@Test
	void resultsSurviveRoundTrip() {
		assertRoundTrip(Maybe.class, Optional.of(new Put("a", 1)));
		assertRoundTrip(Maybe.class, Optional.empty());
		assertRoundTrip(Maybe.class, null);
		assertRoundTrip(Listed.class, List.of(new Put("a", 1), new Put("b", 2)));
		assertRoundTrip(Counted.class, 5L);
		assertRoundTrip(Empty.class, null);
		assertRoundTrip(FromBase.class, List.of(LocalDate.of(2024, 1, 31)));
	}

	@Test
	void failureIsDecodedAsException() {
		byte[] result = this.mapper.encodeFailure("illegal-argument", "Größe fehlt");
		assertThatExceptionOfType(CommandFailedException.class)
			.isThrownBy(() -> this.mapper.decodeResult(result, queryType(Maybe.class)))
			.withMessage("Größe fehlt")
			.satisfies((ex) -> assertThat(ex.getCode()).isEqualTo("illegal-argument"));
	}

	@Test
	void damagedResultsAreUnreadable() {
		for (byte[] result : List.of(new byte[0], new byte[] { 9 }, new byte[] { 1, 5, 'a' }, new byte[] { 0, '{' },
				new byte[] { 1 })) {
			assertThatExceptionOfType(UnreadableJsonException.class)
				.isThrownBy(() -> this.mapper.decodeResult(result, queryType(Maybe.class)));
		}
	}

	@Test
	void unwritableCommandReportsReasonAndRemedy() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.mapper.encode("broken", commandType(Broken.class), new Broken()))
			.withMessageStartingWith("'broken' cannot be sent: " + Broken.class.getName()
					+ " cannot be written as JSON: value: out of order")
			.withMessageContaining("Make it a record");
	}

	@Test
	void commandIsEncodedLosslesslyOrRejected() {
		MessageType type = commandType(Register.class);
		Register register = new Register("secret", "today", "a", Map.of("a", 1.5));
		assertThat(this.mapper.decode(this.mapper.encode("x", type, register), type)).isEqualTo(register);
		for (Object value : List.of(new BigDecimal("12345678901234567.89"), new BigDecimal("1.5"), 5L)) {
			assertThatIllegalArgumentException()
				.isThrownBy(() -> this.mapper.encode("x", type, new Register("", "", "", Map.of("a", value))))
				.withMessageContaining("'x' cannot be sent")
				.withMessageContaining("details.a is a " + value.getClass().getName());
		}
	}

	@Test
	void queriesAndResultsAreEncodedLosslesslyOrRejected() {
		Map<String, Object> details = Map.of("a", "text", "b", 1.1, "c", List.of(true, BigInteger.TEN.pow(30)));
		assertRoundTrip(Details.class, details);
		MessageType type = queryType(Details.class);
		assertThat(this.mapper.decode(this.mapper.encode("x", type, new Details(details)), type))
			.isEqualTo(new Details(details));
		assertThatExceptionOfType(UnwritableResultException.class)
			.isThrownBy(() -> this.mapper.encodeResult(type, Map.of("a", 5L)))
			.withMessageContaining("a is a java.lang.Long");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.mapper.encode("x", type, new Details(Map.of("a", 5L))))
			.withMessageContaining("a is a java.lang.Long");
	}

	@Test
	@SuppressWarnings("rawtypes")
	void classWithoutResultTypeReportsRemedy() {
		assertThatIllegalArgumentException().isThrownBy(() -> commandType(Generic.class))
			.withMessage(Generic.class.getName()
					+ " does not declare its result type. Implement Command<...> with a concrete type argument");
	}

	private void assertRoundTrip(Class<?> queryClass, @Nullable Object result) {
		MessageType type = queryType(queryClass);
		assertThat(this.mapper.decodeResult(this.mapper.encodeResult(type, result), type)).isEqualTo(result);
	}

	private MessageType commandType(Class<?> type) {
		return this.mapper.typeOf(HandlerKind.COMMAND, type);
	}

	private MessageType queryType(Class<?> type) {
		return this.mapper.typeOf(HandlerKind.QUERY, type);
	}

	private static byte[] payload(String json) {
		return ("\0\0\1x" + json).getBytes(StandardCharsets.UTF_8);
	}

	enum Color {

		RED, GREEN, BLUE;

		@Override
		public String toString() {
			return "a color";
		}

	}

	record Put(String key, int amount) implements Command<String> {

	}

	record Nothing() implements Command<Void> {

	}

	record Names(Set<String> names) implements Command<Void> {

	}

	record Generic<T>(T value) implements Command<T> {

	}

	record Everything(Instant instant, Duration duration, LocalDate date, ZonedDateTime zoned, UUID id,
			BigDecimal decimal, Optional<String> present, Optional<String> absent, List<Put> list,
			Map<String, Long> map, Set<String> set, Color color, @Nullable String none) implements Command<Void> {

	}

	@JsonIgnoreProperties(value = "note", allowSetters = true)
	record Register(@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password,
			@JsonProperty(access = JsonProperty.Access.READ_ONLY) String since, String note,
			Map<String, Object> details) implements Command<Void> {

	}

	record Details(Map<String, Object> details) implements Query<Map<String, Object>> {

	}

	record Maybe() implements Query<Optional<Put>> {

	}

	record Listed() implements Query<List<Put>> {

	}

	record Counted() implements Query<Long> {

	}

	record Empty() implements Query<Void> {

	}

	record Collections() implements Query<Map<Color, Set<Color>>> {

	}

	record Number() implements Query<BigInteger> {

	}

	record EnumSets() implements Query<EnumSet<Color>> {

	}

	record StringSets() implements Query<Set<String>> {

	}

	abstract static class ListQuery<T> implements Query<List<T>> {

	}

	static class FromBase extends ListQuery<LocalDate> {

	}

	static class Broken implements Command<Void> {

		private String value = "";

		public String getValue() {
			throw new IllegalStateException("out of order");
		}

	}

}
