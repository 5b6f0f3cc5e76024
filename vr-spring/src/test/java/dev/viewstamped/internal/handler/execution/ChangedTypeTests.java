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
import java.util.OptionalLong;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests which changes of a class make its stored JSON unreadable, and which classes are
 * refused because their JSON could be misread.
 */
@SuppressWarnings("NullAway")
class ChangedTypeTests {

	private static final JsonMapper MAPPER = ExactJson.mapper();

	private static final String CENTS = "{\"id\":\"a\",\"cents\":5000}";

	static Stream<Arguments> renames() {
		return Stream.of(Arguments.of(Account.class, CENTS), Arguments.of(AccountBean.class, CENTS),
				Arguments.of(DecimalAccount.class, CENTS), Arguments.of(FlatAccount.class, CENTS),
				Arguments.of(CompatibleAccount.class, CENTS),
				Arguments.of(Bank.class, "{\"cents\":1,\"accounts\":[{\"id\":\"b\",\"balance\":0}," + CENTS + "]}"),
				Arguments.of(Holding.class, "{\"@type\":\"Cash\",\"cents\":5000}"));
	}

	@ParameterizedTest
	@MethodSource("renames")
	void suspectedRenameIsUnreadable(Class<?> type, String json) {
		assertThatIllegalArgumentException().isThrownBy(() -> decode(type, json))
			.withMessageContainingAll("'balance'", "@JsonAlias(\"cents\")", "@Nullable",
					"@JsonIgnoreProperties(\"cents\")");
	}

	@ParameterizedTest
	@ValueSource(classes = { Aliased.class, NullableBalance.class, OptionalBalance.class, OmittedBalance.class,
			Ignoring.class, DefaultBalance.class, Labelled.class, Removed.class, Added.class })
	void otherChangeIsReadable(Class<?> type) {
		assertThat(decode(type, CENTS)).isInstanceOf(type);
	}

	@Test
	void propertyOfAnotherClassWithTheSameNameIsNoRename() {
		assertThat(decode(Wallet.class, "{\"cents\":1,\"balance\":0,\"coin\":{\"cents\":2}}"))
			.isEqualTo(new Wallet(0, new Coin(2)));
	}

	@Test
	void releaseThatOnlyAddsCanBeRolledBackAlthoughTheEntryPredatesAnEarlierAddition() {
		ValueCodec<AddedTwice> newest = ValueCodec.of(AddedTwice.class, MAPPER);
		byte[] updated = newest.update(CENTS.getBytes(StandardCharsets.UTF_8), new AddedTwice("a", 5000, 0, 7));
		assertThat(ValueCodec.of(Added.class, MAPPER).decode(updated)).isEqualTo(new Added("a", 5000, 0));
	}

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
	void computedPropertyIsNoOldNameOfAnAddedOne() {
		assertThat(decode(Person.class, "{\"first\":\"Ann\",\"display\":\"Dear Ann\"}"))
			.isEqualTo(new Person("Ann", null));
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

	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Account(String id, long balance) {
	}

	record FlatAccount(String id, @JsonUnwrapped Money money) {
	}

	@JsonFormat(shape = JsonFormat.Shape.ARRAY)
	record Point(int x) {
	}

	record Money(long balance) {
	}

	record CompatibleAccount(String id, long balance) {

		@JsonProperty
		long cents() {
			return this.balance;
		}

	}

	record Person(String first, String last) {

		@JsonProperty
		String display() {
			return "Dear " + this.first;
		}

	}

	record Zoned(@JsonFormat(pattern = "yyyy-MM-dd HH:mm VV") ZonedDateTime value) {
	}

	static class AccountBean {

		String id;

		long balance;

	}

	record DecimalAccount(String id, BigDecimal balance) {
	}

	record Bank(long cents, List<Account> accounts) {
	}

	sealed interface Holding {

		record Cash(long balance) implements Holding {
		}

	}

	record Aliased(String id, @JsonAlias("cents") long balance) {
	}

	record NullableBalance(String id, @Nullable Long balance) {
	}

	record OptionalBalance(String id, OptionalLong balance) {
	}

	record OmittedBalance(String id, @JsonInclude(JsonInclude.Include.NON_DEFAULT) long balance) {
	}

	@JsonIgnoreProperties("cents")
	record Ignoring(String id, long balance) {
	}

	static class DefaultBalance {

		String id;

		long limit = 100;

	}

	record Labelled(String id, String label) {
	}

	record Removed(String id) {
	}

	record Added(String id, long cents, long points) {
	}

	record AddedTwice(String id, long cents, long points, long stars) {
	}

	record Coin(long cents) {
	}

	record Wallet(long balance, Coin coin) {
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
