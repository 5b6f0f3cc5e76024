package dev.viewstamped.internal.handler.execution;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests unusual shapes of stored classes, and which classes are refused because their
 * JSON could be misread.
 */
@SuppressWarnings("NullAway")
class ChangedTypeTests {

	private static final JsonMapper MAPPER = ExactJson.mapper();

	@ParameterizedTest
	@ValueSource(classes = { Entry.class, Journal.class, Named.class })
	void subtypesWithOneNameAreRefused(Class<?> type) {
		assertThatIllegalArgumentException().isThrownBy(() -> ValueCodec.of(type, MAPPER))
			.withMessageContainingAll("both stored under the name 'Created'", "@JsonTypeName");
	}

	@Test
	void nameOfItsOwnSeparatesASubtype() {
		ValueCodec<Fixed> codec = ValueCodec.of(Fixed.class, MAPPER);
		assertThat(decode(Fixed.class, "{\"@type\":\"Created\",\"cents\":500}")).isEqualTo(new Fixed.Created(500));
		assertThat(codec.decode(codec.encode(new FixedRefund.Created(5)))).isEqualTo(new FixedRefund.Created(5));
	}

	@ParameterizedTest
	@ValueSource(classes = { NumberedMonth.class, ZoneName.class, MonthNames.class, Meridiem.class })
	void formatThatAnotherRuntimeMayNotReadIsRefused(Class<?> type) {
		assertThatIllegalArgumentException().isThrownBy(() -> ValueCodec.of(type, MAPPER))
			.withMessageStartingWith("at value: ");
	}

	@Test
	void numberWithTooManyDigitsIsRefusedButStillRead() {
		BigInteger large = BigInteger.TEN.pow(20_000);
		assertThatIllegalArgumentException().isThrownBy(() -> ValueCodec.of(BigInteger.class, MAPPER).encode(large))
			.withMessageContaining("more than 20000 digits");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> ValueCodec.of(DecimalAccount.class, MAPPER)
				.encode(new DecimalAccount("a", new BigDecimal(large))))
			.withMessageContaining("balance: a number has more than");
		assertThat(decode(BigInteger.class, large.toString())).isEqualTo(large);
	}

	@Test
	void numericPatternWithLiteralTextIsAccepted() {
		assertThat(decode(Numeric.class, "{\"value\":\"02.01.2027 at zero\"}"))
			.isEqualTo(new Numeric(LocalDate.of(2027, 1, 2)));
	}

	@Test
	void classWithAnUnwrappedPropertyKeepsWhatALaterReleaseHasAdded() {
		byte[] stored = "{\"id\":\"a\",\"balance\":1,\"note\":\"kept\"}".getBytes(StandardCharsets.UTF_8);
		assertThat(ValueCodec.of(FlatAccount.class, MAPPER).update(stored, new FlatAccount("a", new Money(2))))
			.asString()
			.contains("kept", "2");
	}

	@Test
	void classInTheShapeOfAnArrayMayLoseItsLastProperty() {
		assertThat(decode(Point.class, "[1,2]")).isEqualTo(new Point(1));
	}

	@Test
	void zoneIsStoredWithTheAdvisedPattern() {
		ValueCodec<Zoned> codec = ValueCodec.of(Zoned.class, MAPPER);
		Zoned value = new Zoned(ZonedDateTime.parse("2020-01-01T10:00+01:00[Europe/Berlin]"));
		assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
	}

	private static Object decode(Class<?> type, String json) {
		return ValueCodec.of(type, MAPPER).decode(json.getBytes(StandardCharsets.UTF_8));
	}

	record FlatAccount(String id, @JsonUnwrapped Money money) {
	}

	@JsonFormat(shape = JsonFormat.Shape.ARRAY)
	record Point(int x) {
	}

	record Money(long balance) {
	}

	record Zoned(@JsonFormat(pattern = "yyyy-MM-dd HH:mm VV") ZonedDateTime value) {
	}

	record DecimalAccount(String id, BigDecimal balance) {
	}

	sealed interface Entry {

	}

	sealed interface Payment extends Entry {

		record Created(long cents) implements Payment {
		}

	}

	sealed interface Refund extends Entry {

		record Created(long cents) implements Refund {
		}

	}

	record Journal(Map<String, List<Optional<Entry>>> entries) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes({ @JsonSubTypes.Type(value = Named.First.class, name = "Created"),
			@JsonSubTypes.Type(value = Named.Second.class, name = "Created") })
	interface Named {

		record First() implements Named {
		}

		record Second() implements Named {
		}

	}

	sealed interface Fixed {

		record Created(long cents) implements Fixed {
		}

	}

	sealed interface FixedRefund extends Fixed {

		@JsonTypeName("RefundCreated")
		record Created(long cents) implements FixedRefund {
		}

	}

	record NumberedMonth(@JsonFormat(shape = JsonFormat.Shape.NUMBER) Month value) {
	}

	record ZoneName(@JsonFormat(pattern = "yyyy-MM-dd HH:mm zzz") ZonedDateTime value) {
	}

	record MonthNames(@JsonFormat(pattern = "d MMM yyyy") List<LocalDate> value) {
	}

	record Meridiem(@JsonFormat(pattern = "yyyy-MM-dd hh:mm a") Optional<Date> value) {
	}

	record Numeric(@JsonFormat(pattern = "dd.MM.yyyy' at zero'") LocalDate value) {
	}

}
