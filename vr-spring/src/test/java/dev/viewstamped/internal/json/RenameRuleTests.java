package dev.viewstamped.internal.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonPOJOBuilder;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests that an object with an unknown property and without a declared one is unreadable,
 * and what settles that. A customized mapper uses no direct codec.
 */
@ParameterizedClass
@ValueSource(booleans = { false, true })
@SuppressWarnings("NullAway")
class RenameRuleTests {

	private static final String CENTS = "{\"id\":\"a\",\"cents\":5000}";

	private static final JsonMapper PLAIN = ExactJson.mapper();

	private static final JsonMapper CUSTOMIZED = ExactJson.mapper(List.of());

	private final JsonMapper mapper;

	RenameRuleTests(boolean customized) {
		this.mapper = customized ? CUSTOMIZED : PLAIN;
	}

	static Stream<Arguments> renames() {
		return Stream.concat(
				Stream
					.of(Account.class, AccountBean.class, DecimalAccount.class, FlatAccount.class,
							CompatibleAccount.class, NullableBalance.class, OptionalBalance.class, EmptyBalance.class,
							DefaultBalance.class, ListedBalance.class, DatedBalance.class, NestedBalance.class,
							BuiltAccount.class, FlatBean.class, FlatGetter.class, MovedCents.class)
					.map((type) -> Arguments.of(type, CENTS)),
				Stream.of(
						Arguments.of(Bank.class,
								"{\"cents\":5000,\"accounts\":[{\"id\":\"b\",\"balance\":0}," + CENTS + "]}"),
						Arguments.of(FlatAccount[].class, "[{\"id\":\"b\",\"cents\":null}," + CENTS + "]"),
						Arguments.of(Ledger.class, "{\"accounts\":{\"@ignored\":" + CENTS + "}}"),
						Arguments.of(Ledger.class, "{\"accounts\":{\"cents\":" + CENTS + "}}"),
						Arguments.of(Account.class, "{\"cents\":{\"balance\":5000},\"id\":\"a\"}"),
						Arguments.of(Holding.class, "{\"@type\":\"Cash\",\"cents\":5000}"),
						Arguments.of(Holding.class, "{\"cents\":5000,\"@type\":\"Cash\"}")));
	}

	@ParameterizedTest
	@MethodSource("renames")
	void unknownBesideAbsentPropertyIsUnreadable(Class<?> type, String json) {
		assertThatIllegalArgumentException().isThrownBy(() -> decode(type, json))
			.withMessageContainingAll("'balance'", "@JsonAlias(\"cents\")", "migrate()",
					"@JsonIgnoreProperties(\"cents\")")
			.withMessageNotContainingAny("@Nullable", "5000");
	}

	@Test
	void messageNamesAllPropertiesOfTheObject() {
		assertThatIllegalArgumentException().isThrownBy(() -> decode(AccountBean.class, "{\"name\":\"a\",\"cents\":1}"))
			.withMessageContainingAll("'id'", "'balance'", "@JsonIgnoreProperties({ \"name\", \"cents\" })");
	}

	@ParameterizedTest
	@ValueSource(classes = { Aliased.class, OmittedBalance.class, Ignoring.class, Removed.class, Added.class,
			Patch.class, LegacySetter.class })
	void settledOrOneSidedChangeIsReadable(Class<?> type) {
		assertThat(decode(type, CENTS)).isInstanceOf(type);
	}

	@ParameterizedTest
	@ValueSource(classes = { Account.class, FlatAccount.class })
	void nullIsNoUnknownProperty(Class<?> type) {
		assertThat(decode(type, "{\"id\":\"a\",\"cents\":null}")).isInstanceOf(type);
	}

	@ParameterizedTest
	@ValueSource(strings = { "Dear Ann", "Hello Ann" })
	void computedPropertyIsNoOldNameOfAnAddedOne(String display) {
		assertThat(decode(Person.class, "{\"first\":\"Ann\",\"display\":\"%s\"}".formatted(display)))
			.isEqualTo(new Person("Ann", null));
	}

	@Test
	void oneClassMayLoseAPropertyWhileAnotherGainsOne() {
		assertThat(decode(Wallet.class, "{\"cents\":2,\"balance\":1,\"coin\":{\"cents\":2}}"))
			.isEqualTo(new Wallet(1, new Coin(2, 0)));
	}

	@Test
	void releaseThatOnlyAddsCanBeRolledBackAlthoughTheEntryPredatesAnEarlierAddition() {
		byte[] updated = codec(AddedTwice.class).update(bytes(CENTS), new AddedTwice("a", 5000, 0, 7));
		assertThat(codec(Added.class).decode(updated)).isEqualTo(new Added("a", 5000, 0));
	}

	@Test
	void nullUnderTheOldNameDoesNotHideWhatTheNewNameHasStored() {
		byte[] updated = codec(NullableBalance.class).update(bytes("{\"id\":\"a\",\"cents\":null}"),
				new NullableBalance("a", 7L));
		assertThatIllegalArgumentException().isThrownBy(() -> codec(NullableCents.class).decode(updated))
			.withMessageContaining("@JsonAlias(\"balance\")");
	}

	@Test
	void migrationThatStoresOneDefaultStoresAllThatTheEntryLacked() {
		ValueCodec<Limited> newest = codec(Limited.class);
		byte[] migrated = newest.rewrite(bytes(CENTS), newest.decode(bytes(CENTS)), null);
		assertThat(codec(Added.class).decode(migrated)).isEqualTo(new Added("a", 5000, 0));
	}

	@Test
	void oldNameIsDroppedAlthoughItIsUnknownToAnotherClass() {
		byte[] stored = bytes("{\"account\":" + CENTS + ",\"cents\":1}");
		assertThat(codec(Owner.class).update(stored, new Owner(new Aliased("a", 7)))).asString()
			.isEqualTo("{\"cents\":1,\"account\":{\"id\":\"a\",\"balance\":7}}");
	}

	@Test
	void earlierReleaseReadsItsDefaultsForDroppedProperties() {
		ValueCodec<Contact> old = codec(Contact.class);
		byte[] added = codec(LaterContact.class).encode(new LaterContact("Ann", "1"));
		byte[] updated = codec(LaterContact.class).update(old.encode(new Contact()), new LaterContact("Ann", "1"));
		for (byte[] stored : List.of(added, updated)) {
			Contact contact = old.decode(stored);
			assertThat(contact).usingRecursiveComparison().ignoringFields("name").isEqualTo(new Contact());
			contact.name = "Anne";
			byte[] edited = old.update(stored, contact);
			assertThat(old.decode(edited).name).isEqualTo("Anne");
			assertThat(codec(LaterContact.class).decode(edited)).isEqualTo(new LaterContact("Anne", "1"));
		}
	}

	@Test
	void onlyMapEntriesRecordTheIgnoredNames() {
		Book book = new Book(List.of(new Listed.Mobile("1")));
		String plain = "{\"lines\":[{\"@type\":\"Mobile\",\"phone\":\"1\"}]}";
		String recorded = plain.replace("\"1\"", "\"1\",\"@ignored\":{\"fax\":null}");
		assertThat(codec(Book.class).encode(book)).asString().isEqualTo(recorded);
		assertThat(codec(Book.class).encode(book, Purpose.READ)).asString().isEqualTo(plain);
		assertThat(new JsonType(this.mapper, this.mapper.constructType(Book.class)).writeLossless(new byte[0], book,
				Purpose.STORE))
			.asString()
			.isEqualTo(plain);
		for (String json : List.of(plain, recorded)) {
			assertThat(codec(Book.class).decodeExact(bytes(json)))
				.isEqualTo(ExactJson.isCustomized(this.mapper) ? null : book);
			assertThat(codec(Book.class).update(bytes(json), book)).asString().isEqualTo(json);
		}
	}

	@Test
	void recordEndsWithTheListOnceNoUnknownPropertyNeedsIt() {
		byte[] stored = codec(Ignoring.class).encode(new Ignoring("a", 1));
		assertThat(codec(Account.class).update(stored, new Account("a", 2))).asString()
			.isEqualTo("{\"id\":\"a\",\"balance\":2}");
	}

	@Test
	void classThatTakesAnyNameRecordsNone() {
		assertThat(codec(Open.class).encode(new Open())).asString().isEqualTo("{}");
		assertThat(codec(Delegating.class).encode(new Delegating(Map.of("id", "a")))).asString()
			.isEqualTo("{\"id\":\"a\"}");
	}

	@Test
	void listKeepsUnknownPropertiesInAnotherKindOfList() {
		ValueCodec<List<Removed>> codec = ValueCodec.of(new TypeReference<List<Removed>>() {
		}.getType(), this.mapper);
		assertThat(codec.replace(bytes("[" + CENTS + "]"), List.of(new Removed("a"), new Removed("b")))).asString()
			.contains("5000");
	}

	private Object decode(Class<?> type, String json) {
		return codec(type).decode(bytes(json));
	}

	private <V> ValueCodec<V> codec(Class<V> type) {
		return ValueCodec.of(type, this.mapper);
	}

	private static byte[] bytes(String json) {
		return json.getBytes(StandardCharsets.UTF_8);
	}

	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Account(String id, long balance) {
	}

	static class AccountBean {

		String id;

		long balance;

	}

	record DecimalAccount(String id, BigDecimal balance) {
	}

	record FlatAccount(String id, @JsonUnwrapped Balance money) {
	}

	static class FlatBean {

		String id;

		@JsonUnwrapped
		Balance money;

	}

	static class FlatGetter {

		String id;

		Balance money;

		@JsonUnwrapped
		Balance getMoney() {
			return this.money;
		}

	}

	static class MovedCents {

		String id;

		Coin balance = new Coin(100, 0);

	}

	@JsonIgnoreProperties("fax")
	static class Delegating {

		final String id;

		@JsonCreator(mode = JsonCreator.Mode.DELEGATING)
		Delegating(Map<String, String> properties) {
			this.id = properties.get("id");
		}

	}

	record Balance(long balance) {
	}

	record CompatibleAccount(String id, long balance) {

		@JsonProperty
		long cents() {
			return this.balance;
		}

	}

	record NullableBalance(String id, @Nullable Long balance) {
	}

	record NullableCents(String id, @Nullable Long cents) {
	}

	record OptionalBalance(String id, OptionalLong balance) {
	}

	static class EmptyBalance {

		String id;

		Optional<Long> balance = Optional.empty();

	}

	static class DefaultBalance {

		String id;

		long balance = 100;

	}

	static class ListedBalance {

		String id;

		List<Long> balance = new ArrayList<>();

	}

	record DatedBalance(String id, Instant balance) {
	}

	static class NestedBalance {

		String id;

		Coin balance = new Coin(0, 0);

	}

	@JsonDeserialize(builder = BuiltAccount.Builder.class)
	record BuiltAccount(String id, long balance) {

		@JsonPOJOBuilder(withPrefix = "")
		static class Builder {

			String id;

			long balance;

			BuiltAccount build() {
				return new BuiltAccount(this.id, this.balance);
			}

		}

	}

	record Bank(long cents, List<Account> accounts) {
	}

	record Ledger(Map<String, Account> accounts) {
	}

	sealed interface Holding {

		record Cash(long balance) implements Holding {
		}

	}

	record Aliased(String id, @JsonAlias("cents") long balance) {
	}

	record OmittedBalance(String id, @JsonInclude(JsonInclude.Include.NON_DEFAULT) long balance) {
	}

	@JsonIgnoreProperties("cents")
	record Ignoring(String id, long balance) {
	}

	record Removed(String id) {
	}

	record Added(String id, long cents, long points) {
	}

	record AddedTwice(String id, long cents, long points, long stars) {
	}

	static class Limited {

		String id;

		long cents;

		long points;

		long limit = 100;

	}

	record Owner(Aliased account) {
	}

	/** Its optional is not written while it is null. */
	static class Patch {

		String id;

		Optional<String> note;

	}

	static class LegacySetter {

		String id;

		@JsonProperty
		void setName(String name) {
			this.id = name;
		}

	}

	record Person(String first, String last) {

		@JsonProperty
		String display() {
			return "Dear " + this.first;
		}

	}

	record Coin(long cents, long balance) {
	}

	record Wallet(long balance, Coin coin) {
	}

	static class Contact {

		String name = "";

		String fax;

		int extension = 9;

		List<String> pagers = new ArrayList<>();

	}

	@JsonIgnoreProperties({ "fax", "extension", "pagers" })
	record LaterContact(String name, String phone) {
	}

	record Book(List<Listed> lines) {
	}

	sealed interface Listed {

		@JsonIgnoreProperties("fax")
		record Mobile(String phone) implements Listed {
		}

	}

	@JsonIgnoreProperties("fax")
	static class Open {

		@JsonAnyGetter
		@JsonAnySetter
		Map<String, String> rest = new HashMap<>();

	}

}
