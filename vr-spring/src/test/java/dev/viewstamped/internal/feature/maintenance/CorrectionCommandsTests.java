package dev.viewstamped.internal.feature.maintenance;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.feature.maintenance.CorrectionCommands.DeleteEntry;
import dev.viewstamped.internal.feature.maintenance.CorrectionCommands.ReplaceEntry;
import dev.viewstamped.internal.feature.maintenance.EntryRefusal.Kind;
import dev.viewstamped.internal.feature.maintenance.MapQueries.SelectEntries;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.key.Partition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.util.StdConverter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link CorrectionCommands}. JSON is written with single quotes.
 */
@SuppressWarnings("NullAway")
class CorrectionCommandsTests {

	private static final String ADA = "{'mail':'ada','credit':1.50,'tags':['a'],'note':null}";

	private final MaintainedService service = new MaintainedService();

	private ReplicatedMap<String, User> users;

	private ReplicatedIndex<String, String, User> byMail;

	@BeforeEach
	void fill() {
		this.users = this.service.deploy((state) -> {
			ReplicatedMap<String, User> map = state.map("m", String.class, User.class).expireAfter(Duration.ofDays(9));
			this.byMail = map.uniqueIndex("mail", String.class, User::mail);
			return map;
		});
		this.service.command(() -> {
			this.users.put("1", new User("ada", new BigDecimal("1.50"), List.of("a"), null), Duration.ofHours(1));
			this.users.putUntil("2", new User("bob", BigDecimal.ONE, List.of(), null), null);
		});
	}

	@Test
	void replacementKeepsItsDigitsAndTheExpiryTimeAndUpdatesIndexes() {
		Instant expiry = this.service.query(() -> this.users.expiresAt("1"));
		String changed = "{'mail':'eve','credit':12345678901234567890.10,'tags':[],'note':null}";
		assertThat(replace("1", changed)).isNull();
		assertThat(replace("2", ADA)).isNull();
		assertThat(stored("1")).isEqualTo(changed);
		assertThat(this.service.query(() -> this.users.expiresAt("1"))).isNotNull().isEqualTo(expiry);
		assertThat(this.service.query(() -> this.users.expiresAt("2"))).isNull();
		assertThat(this.service.query(() -> this.byMail.equalTo("eve").keys().toList())).containsExactly("1");
	}

	@Test
	void deletionUpdatesIndexesEvenInAFullState() {
		this.service.replica().quotaBytes = 1;
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> replace("1", ADA.replace("null", "'a longer note'")))
			.satisfies((ex) -> assertThat(ex.getReason()).isEqualTo(Reason.STATE_FULL));
		assertThat(delete("1", digest("1"))).isNull();
		assertThat(this.service.query(() -> this.byMail.range(null, null).keys().toList())).containsExactly("2");
	}

	@Test
	void entryThatHasChangedOrIsGoneIsRefused() {
		String seen = digest("1");
		assertThat(replace("1", ADA.replace("1.50", "1.5"))).isNull();
		assertThat(execute("1", seen, ADA).kind()).isEqualTo(Kind.CHANGED);
		assertThat(delete("1", seen).kind()).isEqualTo(Kind.CHANGED);
		String current = digest("1");
		this.service.advance(Duration.ofHours(2));
		assertThat(execute("1", current, ADA).kind()).as("expired").isEqualTo(Kind.NOT_FOUND);
		assertThat(execute("3", current, ADA).kind()).isEqualTo(Kind.NOT_FOUND);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			'note':null | 'note':null,'nte':1  | UNSTORABLE | $.nte would be lost
			,'note':null | ``                  | UNSTORABLE | $.note is missing
			'note':null | 'nte':'x'            | UNSTORABLE | nte
			1.50        | '1.50'               | UNSTORABLE | credit: the JSON has another type
			1.50        | true                 | UNSTORABLE | credit
			'ada'       | 'ADA'                | UNSTORABLE | $.mail would be "ada" instead of "ADA"
			'ada'       | ''                   | UNSTORABLE | A mail address is required
			'note':null | 'note':null,'note':'' | INVALID   | Duplicate
			null}       | null}{}              | INVALID    | not valid JSON
			null}       | null                 | INVALID    | not valid JSON
			""")
	void valueThatWouldNotBeStoredAsItWasSentIsRefused(String old, String replacement, Kind kind, String reason) {
		EntryRefusal refusal = replace("1", ADA.replace(old, replacement));
		assertThat(refusal.kind()).isEqualTo(kind);
		assertThat(refusal.message()).contains(reason);
		assertThat(stored("1")).isEqualTo(ADA);
	}

	@Test
	void nullAndBlankAreNoValues() {
		assertThat(replace("1", "null").kind()).isEqualTo(Kind.UNSTORABLE);
		assertThat(replace("1", " ").kind()).isEqualTo(Kind.UNSTORABLE);
	}

	@Test
	void uniqueIndexApplies() {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> replace("2", ADA))
			.satisfies((ex) -> assertThat(ex.getCode()).isEqualTo("unique-index-violation"));
		assertThat(stored("2")).contains("bob");
	}

	@Test
	void propertiesOfAnotherReleaseAreKeptOrRemovedButNotChanged() {
		this.service.deploy((state) -> state.map("m", String.class, Contact.class));
		assertThat(replace("1", ADA)).isNull();
		assertThat(stored("1")).isEqualTo(ADA);
		assertThat(replace("1", ADA.replace("ada", "eve"))).isNull();
		assertThat(stored("1")).contains("'mail':'eve'", "'credit':1.50", "'tags':['a']");
		assertThat(replace("1", ADA.replace("1.50", "2")).message()).contains("$.credit would be 1.50 instead of 2");
		assertThat(replace("1", "{'mail':'eve'}")).isNull();
		assertThat(stored("1")).isEqualTo("{'mail':'eve'}");
	}

	@Test
	void unreadableValueCanBeReplacedAndDeleted() {
		this.service.deploy((state) -> state.map("m", String.class, Integer.class));
		assertThat(replace("1", "7")).isNull();
		assertThat(stored("1")).isEqualTo("7");
		assertThat(delete("2", digest("2"))).isNull();
		assertThat(this.service.view().tree("m").size()).isOne();
	}

	@Test
	void valueMayHaveAPropertyThatIsEncodedDifferentlyEachTime() {
		ReplicatedMap<String, Card> cards = this.service.deploy((state) -> state.map("m", String.class, Card.class));
		this.service.command(() -> cards.put("3", new Card("ada", "4711")));
		assertThat(replace("3", stored("3").replace("'ada'", "'eve'"))).isNull();
		assertThat(this.service.query(() -> cards.get("3"))).isEqualTo(new Card("eve", "4711"));
	}

	@Test
	void runningMigrationConvertsACorrectedValueAtMostOnce() {
		ReplicatedMap<String, Integer> old = this.service
			.deploy((state) -> state.map("m", String.class, Integer.class));
		this.service.command(() -> {
			old.clear();
			IntStream.range(10, 74).forEach((key) -> old.put(String.valueOf(key), 1));
		});
		this.service
			.deploy((state) -> state.map("m", String.class, Integer.class).migrate("cents", 1, (_, it) -> it * 100));
		while (stored("10").equals("1")) {
			assertThat(this.service.runBatch()).isTrue();
		}
		assertThat(stored("73")).isEqualTo("1");
		assertThat(replace("10", "200")).isNull();
		assertThat(replace("73", "2")).isNull();
		this.service.settle();
		assertThat(List.of(stored("10"), stored("73"))).containsOnly("200");
	}

	@Test
	void partitionMustBeOwnedAndNotLocked() {
		this.service.command(this.users::clear);
		PartitionedMap<String, Integer> counts = this.service
			.deploy((state) -> state.partitionedMap("m", String.class, Integer.class));
		this.service.command(List.of("a"), () -> counts.put("a", 1));
		assertThat(replace("a", "2")).isNull();
		String seen = digest("a");
		Partition partition = Partition.of("a");
		set(Ownership.LOCKED, partition.prefix(), new Ownership.Holder(new UUID(0, 1), 1, 1).encode());
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> delete("a", seen))
			.satisfies((ex) -> assertThat(ex.getReason()).isEqualTo(Reason.BUSY));
		set(Ownership.SLOTS, Partition.slotPrefix(partition.slot()), Ownership.encodeVersion(2, false));
		assertThat(delete("a", seen).slot()).isEqualTo(partition.slot());
	}

	@Test
	void mapsOfTheLibraryAndUndeclaredMapsAreRefused() {
		String seen = digest("1");
		assertThat(this.service.operations().execute(new DeleteEntry("vr.timers", "1", seen, null)).message())
			.contains("does not declare");
		this.service.deploy((state) -> "");
		assertThat(delete("1", seen).message()).contains("does not declare");
		assertThat(this.service.view().tree("m").size()).isEqualTo(2);
	}

	private void set(String tree, byte[] key, byte[] value) {
		this.service
			.command(() -> this.service.replica().maps().handlers().forWriting("m").trees().tree(tree).set(key, value));
	}

	private String stored(String key) {
		SelectEntries query = new SelectEntries("m", Map.of("key", key), false, null, 1, true);
		return this.service.replica().query(query).page().items().getFirst().value().replace('"', '\'');
	}

	private String digest(String key) {
		return CorrectionCommands.digestOf(bytes(stored(key)));
	}

	private EntryRefusal replace(String key, String json) {
		return execute(key, digest(key), json);
	}

	private EntryRefusal execute(String key, String digest, String json) {
		return this.service.operations().execute(new ReplaceEntry("m", key, digest, bytes(json), "olga"));
	}

	private EntryRefusal delete(String key, String digest) {
		return this.service.operations().execute(new DeleteEntry("m", key, digest, "olga"));
	}

	private static byte[] bytes(String json) {
		return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
	}

	record User(String mail, BigDecimal credit, List<String> tags, String note) {

		User {
			if (mail.isEmpty()) {
				throw new IllegalArgumentException("A mail address is required");
			}
			mail = mail.replace("ADA", "ada");
		}

	}

	record Contact(String mail) {
	}

	record Card(String holder,
			@JsonSerialize(converter = Salting.class) @JsonDeserialize(converter = Unsalting.class) String number) {
	}

	static class Salting extends StdConverter<String, String> {

		private int salt;

		@Override
		public String convert(String value) {
			return this.salt++ + ":" + value;
		}

	}

	static class Unsalting extends StdConverter<String, String> {

		@Override
		public String convert(String value) {
			return value.substring(value.indexOf(':') + 1);
		}

	}

}
