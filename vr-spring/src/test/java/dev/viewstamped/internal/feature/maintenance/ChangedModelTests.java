package dev.viewstamped.internal.feature.maintenance;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.map.EntryCheck;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.protocol.model.StateCheck;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests what a release notices when its classes differ from those of the stored entries.
 */
class ChangedModelTests {

	private static final UUID ID = new UUID(1, 2);

	private final MaintainedService service = new MaintainedService();

	static Stream<Arguments> incompatibleKeys() {
		return Stream.of(Arguments.of(ID.toString(), ID), Arguments.of(1L, "1"), Arguments.of(0.1f, 0.1),
				Arguments.of("MONDAY", DayOfWeek.MONDAY), Arguments.of(1L, LocalDate.EPOCH),
				Arguments.of(DayOfWeek.MONDAY, TimeUnit.DAYS),
				Arguments.of(new Line("a", "monday"), new Renamed("a", DayOfWeek.MONDAY)),
				Arguments.of(new Renamed("open", DayOfWeek.MONDAY), new TwoEnums(Status.OPEN, DayOfWeek.MONDAY)),
				Arguments.of(new Line("a", "b"), new Swapped("b", "a")),
				Arguments.of(new Line("a", "b"), new Longer("a", "b", 0)));
	}

	@ParameterizedTest
	@MethodSource("incompatibleKeys")
	void releaseThatWouldMissTheKeysIsRefused(Object before, Object after) {
		store(before, "kept");
		ReplicatedMap<Object, Object> changed = deploy(after, String.class);
		assertThat(problem()).contains("'m'", before.getClass().getSimpleName(), after.getClass().getSimpleName(),
				"migrate()");
		assertThat(this.service.replica().service().calls().canUseState()).isFalse();
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> this.service.command(() -> changed.put(after, "second")));
		assertThatExceptionOfType(RuntimeException.class)
			.isThrownBy(() -> this.service.query(() -> changed.keys().toList()))
			.withMessageContaining("No entry is lost");
		assertFinds(before);
	}

	@Test
	void renamedConstantIsRefusedWhereverItsKeysSort() {
		ReplicatedMap<Object, Object> map = store(new Ticket(50, Status.OPEN), "kept");
		this.service.command(() -> IntStream.range(0, 100).forEach((i) -> map.put(new Ticket(i, Status.CANCELED), "")));
		deploy(new RenamedTicket(50, RenamedStatus.ACTIVE), String.class);
		assertThat(problem()).contains("[OPEN]", "@JsonProperty");
	}

	@Test
	void constantThatNoKeyHasMayBeRemovedOrReplaced() {
		store(Status.CANCELED, "kept");
		assertFinds(RenamedStatus.CANCELED);
		assertFinds(ShorterStatus.CANCELED);
	}

	@Test
	void removedConstantIsRefusedWhileAKeyHasIt() {
		store(Status.OPEN, "kept");
		deploy(ShorterStatus.CANCELED, String.class);
		assertThat(problem()).contains("[OPEN]");
		this.service.command(deploy(Status.OPEN, String.class)::clear);
		store(ShorterStatus.CANCELED, "kept");
		assertFinds(ShorterStatus.CANCELED);
	}

	@ParameterizedTest
	@EnumSource
	void largeMapIsScannedOffTheLoopBeforeReadiness(Status last) {
		ReplicatedMap<Object, Object> changed = deployWithRenamedConstant(2000, last);
		assertThat(problem()).contains("being checked");
		Runnable put = () -> this.service.command(() -> changed.put(new RenamedTicket(1, RenamedStatus.CANCELED), ""));
		for (int i = 0; i < 2; i++) {
			// A call before the scan, as from an ApplicationRunner, has the same outcome
			if (last == Status.OPEN) {
				assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(put::run)
					.withMessageContaining("[OPEN]");
			}
			else {
				put.run();
			}
			this.service.replica().maps().keyWatch().dueScans().accept(this.service.view());
			assertThat(problem() != null).isEqualTo(last == Status.OPEN);
		}
	}

	@Test
	@Tag("thorough")
	void callIsRejectedAsRetryableWhileAHugeMapIsScanned() {
		ReplicatedMap<Object, Object> changed = deployWithRenamedConstant(102_000, Status.CANCELED);
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> this.service.command(changed::size))
			.matches(CommandRejectedException::isRetryable);
	}

	private ReplicatedMap<Object, Object> deployWithRenamedConstant(int keys, Status last) {
		ReplicatedMap<Object, Object> map = store(new Ticket(keys, last), "last");
		for (int from = 0; from < keys; from += 2000) {
			IntStream numbers = IntStream.range(from, from + 2000);
			this.service.command(() -> numbers.forEach((i) -> map.put(new Ticket(i, Status.CANCELED), "")));
		}
		return deploy(new RenamedTicket(1, RenamedStatus.CANCELED), String.class);
	}

	@Test
	void keyThatAnotherReleaseWritesIsCheckedUntilItIsRemoved() {
		ServiceReplica primary = new ServiceReplica(
				(state) -> new Tickets<>(state.map("m", Status.class, String.class), Status::valueOf));
		ServiceReplica backup = new ServiceReplica(
				(state) -> new Tickets<>(state.map("m", ShorterStatus.class, String.class), ShorterStatus::valueOf));
		backup.apply(1, primary.execute(1, new Toggle("CANCELED")));
		assertThat(backup.maps().keyWatch().problem()).isNull();
		backup.apply(2, primary.execute(2, new Toggle("OPEN")));
		assertThat(backup.maps().keyWatch().problem()).contains("[OPEN]");
		backup.apply(3, primary.execute(3, new Toggle("OPEN")));
		assertThat(backup.maps().keyWatch().problem()).isNull();
	}

	@Test
	void keyWhoseConstructorNowChangesItIsReported() {
		store(new Line("Ann", "tea"), "hidden");
		deploy(new LowerCaseLine("ann", "tea"), String.class);
		assertThat(warnings()).singleElement().asString().contains("cannot find 1 of 1", "constructor");
	}

	static Stream<Object> timesAsKeys() {
		return Stream.of(LocalDateTime.MAX, LocalDateTime.of(-5, 1, 2, 3, 4, 5, 6), YearMonth.of(2027, 12));
	}

	@ParameterizedTest
	@MethodSource("timesAsKeys")
	void timeIsAKey(Object key) {
		ReplicatedMap<Object, Object> map = store(key, "kept");
		assertThat(this.service.query(() -> map.keys().toList())).containsExactly(key);
		assertFinds(key);
	}

	@Test
	void retypedPropertyIsNamedEvenIfAMigrationWaits() {
		store(1, new Price(new BigDecimal("19.99")));
		this.service.deploy((state) -> state.map("m", Integer.class, WholePrice.class).migrate("a", 9, (id, it) -> it));
		assertThat(warnings()).singleElement().asString().contains("cannot read 1 of 1", "'amount'", "migrate()");
	}

	@Test
	void migrationKeepsANegativeZero() {
		store(1, new Level(-0.0));
		ReplicatedMap<Integer, LabelledLevel> map = this.service
			.deploy((state) -> state.map("m", Integer.class, LabelledLevel.class)
				.migrate("label", 1, (id, it) -> new LabelledLevel(it.value(), "a")));
		this.service.settle();
		assertThat(this.service.query(() -> map.get(1))).isEqualTo(new LabelledLevel(-0.0, "a"));
	}

	@Test
	void releaseThatLacksARequiredMigrationIsRefused() {
		store(1, "kept");
		ReplicatedMap<?, ?> map = this.service
			.deploy((state) -> state.map("m", Integer.class, String.class).requireMigration("a", 1));
		assertThat(EntryCheck.ofSample((TypedMap<?, ?>) map, this.service.view(), null).result())
			.isEqualTo(StateCheck.REFUSED);
	}

	@Test
	void migrationLeavesARenamedPropertyToItsAlias() {
		store(1, new Account("a@b", 3, true, " note "));
		this.service.deploy((state) -> state.map("m", Integer.class, RenamedAccount.class)
			.migrate("trim", 1,
					(id, it) -> new RenamedAccount(it.email(), it.logins(), it.enabled(), it.note().strip())));
		this.service.settle();
		ReplicatedMap<Object, Object> map = deploy(1, AliasedAccount.class);
		assertThat(this.service.query(() -> map.get(1))).isEqualTo(new AliasedAccount("a@b", 3, true, "note"));
	}

	@Test
	void migrationStoresNoDefaultBesideAnUnknownProperty() {
		Contact original = new Contact(List.of("a@b"), "admin", Instant.EPOCH, List.of(), "Ann", " note ");
		store(1, original);
		ReplicatedMap<Integer, RenamedContact> renamed = this.service
			.deploy((state) -> state.map("m", Integer.class, RenamedContact.class).migrate("trim", 1, (id, it) -> {
				it.note = it.note.strip();
				return it;
			}));
		this.service.settle();
		assertThat(this.service.query(() -> Objects.requireNonNull(renamed.get(1)).fullName)).isEqualTo("Ann");
		ReplicatedMap<Object, Object> map = deploy(1, AliasedContact.class);
		assertThat(this.service.query(() -> map.get(1)))
			.isEqualTo(new AliasedContact(List.of("a@b"), "admin", Instant.EPOCH, List.of(), "Ann", "note"));
	}

	@Test
	void migrationStoresOnlyTheDefaultThatItsChangeWouldAffect() {
		store(1, new Account("a@b", 3, true, " note "));
		ReplicatedMap<Integer, SummarizedAccount> summarized = this.service
			.deploy((state) -> state.map("m", Integer.class, SummarizedAccount.class)
				.migrate("trim", 1, (id, it) -> new SummarizedAccount(it.email(), it.note().strip(), it.summary())));
		this.service.settle();
		assertThat(this.service.query(() -> summarized.get(1)))
			.isEqualTo(new SummarizedAccount("none", "note", " note "));
		ReplicatedMap<Object, Object> map = deploy(1, AliasedAccount.class);
		assertThat(this.service.query(() -> map.get(1))).isEqualTo(new AliasedAccount("a@b", 3, true, "note"));
	}

	@Test
	void migrationKeepsAnUnknownPropertyInsideAnAliasedObject() {
		store(1, new Customer(new Account("a@b", 3, true, "note")));
		this.service
			.deploy((state) -> state.map("m", Integer.class, Client.class).migrate("rename", 1, (id, it) -> it));
		this.service.settle();
		ReplicatedMap<Object, Object> map = deploy(1, AliasedClient.class);
		assertThat(this.service.query(() -> map.get(1)))
			.isEqualTo(new AliasedClient(new AliasedAccount("a@b", 3, true, "note")));
	}

	@Test
	void updateStoresNoDefaultBesideAnUnknownPropertyAndAnAlias() {
		store(1, new Account("a@b", 3, true, "note"));
		ReplicatedMap<Integer, PartlyAliasedAccount> renamed = this.service
			.deploy((state) -> state.map("m", Integer.class, PartlyAliasedAccount.class));
		this.service.command(() -> Objects.requireNonNull(renamed.get(1)).note = "changed");
		ReplicatedMap<Object, Object> map = deploy(1, AliasedAccount.class);
		assertThat(this.service.query(() -> map.get(1))).isEqualTo(new AliasedAccount("a@b", 3, true, "changed"));
	}

	@Test
	void renamedPropertyThatIsRarelySetIsFoundOutsideTheSample() {
		ReplicatedMap<Object, Object> map = store(0, new Added("ann", "a@b", List.of(), "1"));
		this.service.command(
				() -> IntStream.range(1, 8000).forEach((i) -> map.put(i, new Added("bob", "b@b", List.of(), null))));
		deploy(0, RenamedPhone.class);
		assertThat(warnings()).singleElement().asString().contains("1 of 8000", "@JsonAlias(\"phone\")");
		deploy(0, User.class);
		assertThat(warnings()).isEmpty();
	}

	@Test
	void mapThatBecomesAValueIsRefused() {
		store("a", "kept");
		ReplicatedValue<String> value = this.service.deploy((state) -> state.value("m", String.class, "initial"));
		assertThat(problem()).contains("ReplicatedValue", "stored as String");
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> this.service.command(() -> value.set("second")));
		assertFinds("a");
	}

	@Test
	void changedPartitioningIsRefused() {
		store("a", "kept");
		this.service.deploy((state) -> state.partitionedMap("m", String.class, String.class));
		assertThat(problem()).contains("stored by map()");
		assertFinds("a");
	}

	@Test
	void stateOfABackupIsComparedWhateverTheReplicaHolds() {
		ReplicatedMap<Object, Object> map = store(1L, "old");
		StateView backup = this.service.view();
		this.service.command(map::clear);
		assertThat(((TypedMap<?, ?>) store("a", "new")).keyProblem(backup)).contains("stored as Long");
	}

	@Test
	void keysWithoutARecordAreSampled() {
		store(1000L, "kept");
		this.service.command(() -> this.service.replica()
			.maps()
			.handlers()
			.forWriting("m")
			.trees()
			.updateStatus("m", (status) -> MapStatus.NONE));
		deploy("a", String.class);
		assertThat(problem()).contains("stored as another type");
		store(1001L, "new");
		assertThat(this.service.status("m").keys()).isNotNull();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void buildOfANewIndexIsLogged(CapturedOutput output) {
		ReplicatedMap<Object, Object> map = store(0, "0");
		this.service.command(() -> IntStream.range(0, 100).forEach((i) -> map.put(i, String.valueOf(i))));
		this.service.nanosPerEntry = TimeUnit.MILLISECONDS.toNanos(1);
		deployIndex("mail", (mail) -> mail);
		this.service.runBatch();
		this.service.advance(Duration.ofSeconds(5));
		this.service.settle();
		assertThat(output).containsSubsequence("build of the index 'mail' of 'm' starts", "continues", "has ended");
	}

	@Test
	void changedIndexFunctionIsFoundInABoundedSample() {
		ReplicatedMap<Integer, String> map = deployIndex("mail", (mail) -> mail);
		this.service
			.command(() -> IntStream.range(0, 5000).forEach((i) -> map.put(i, ((i % 50 == 1) ? "A" : "a") + i)));
		assertThat(warnings()).isEmpty();
		deployIndex("mail", (mail) -> mail.toLowerCase(Locale.ROOT));
		assertThat(warnings()).singleElement()
			.asString()
			.contains("unique index 'mail' of 'm'", "a new name")
			.containsPattern("of 1\\d{3} checked");
		deployIndex("lower", (mail) -> mail.toLowerCase(Locale.ROOT));
		assertThat(warnings()).as("an incomplete index").isEmpty();
	}

	@ParameterizedTest
	@ValueSource(classes = { RenamedMail.class, RenamedBean.class, RenamedLeniently.class, RenamedInList.class })
	void renamedPropertyIsReported(Class<?> type) {
		store(1, new User("ann", "a@b", List.of(new Line("ann", "tea"))));
		deploy(1, type);
		assertThat(warnings()).singleElement()
			.asString()
			.containsPattern("@JsonAlias\\(\"(mail|item)\"")
			.containsPattern("'(email|product)'");
	}

	@Test
	void renameLeavesTheEntryIntact() {
		store(1, new User("ann", "a@b", List.of(new Line("ann", "tea"))));
		ReplicatedMap<Object, Object> renamed = deploy(1, RenamedInList.class);
		assertThat(EntryCheck.ofAll((TypedMap<?, ?>) renamed, this.service.view()).result())
			.isEqualTo(StateCheck.UNREADABLE);
		assertThatExceptionOfType(CommandFailedException.class)
			.isThrownBy(() -> this.service.command(() -> renamed.compute(1, (id, user) -> user)))
			.withMessageContaining("@JsonAlias(\"item\")");
		ReplicatedMap<Object, Object> original = deploy(1, User.class);
		assertThat(this.service.query(() -> original.get(1)))
			.isEqualTo(new User("ann", "a@b", List.of(new Line("ann", "tea"))));
	}

	@Test
	void changedIndexAdmitsNoDuplicateAndIsRebuiltOnce() {
		ReplicatedMap<Integer, String> before = deployIndex("mail", (mail) -> mail);
		this.service.command(() -> before.put(1, "Ann"));
		ReplicatedMap<Integer, String> after = deployIndex("mail", (mail) -> mail.toLowerCase(Locale.ROOT));
		assertIndexIncomplete(() -> after.put(2, "ann"));
		checkIndexes(after, false);
		assertThat(this.service.jobs()).as("at a backup").isEmpty();
		checkIndexes(after, true);
		this.service.settle();
		checkIndexes(after, true);
		assertThatExceptionOfType(CommandFailedException.class)
			.isThrownBy(() -> this.service.command(() -> after.put(2, "ann")))
			.withMessageContaining("the same value");
		this.service.command(() -> after.put(2, "Bob"));
	}

	@Test
	void oneEntryOfManyRevealsAChangedIndexAlsoToANewPrimary() {
		ReplicatedMap<Integer, String> before = deployIndex("mail", (mail) -> mail);
		this.service
			.command(() -> IntStream.range(0, 9000).forEach((i) -> before.put(i, ((i == 8765) ? "A" : "a") + i)));
		ReplicatedMap<Integer, String> after = deployIndex("mail", (mail) -> mail.toLowerCase(Locale.ROOT));
		checkIndexes(after, false);
		new IndexCheck(this.service.replica().maps(), this.service.operations()).doubtAll();
		assertIndexIncomplete(() -> after.put(-1, "a8765"));
	}

	@Test
	void changedEntryIsCheckedAlthoughAnotherIndexDisagrees() {
		ReplicatedMap<Integer, String> before = deployIndex("mail", (mail) -> mail);
		this.service.command(() -> before.put(1, "Bob"));
		ReplicatedMap<Integer, String> after = deployIndex("mail", (mail) -> mail.toLowerCase(Locale.ROOT));
		TypedMap<Integer, String> typed = (TypedMap<Integer, String>) after;
		typed.indexGuard().record(Set.of("another index"));
		typed.indexGuard().onChanged(typed.keyCodec().encode(1));
		assertIndexIncomplete(() -> after.put(2, "bob"));
	}

	@Test
	void indexThatNeverAgreesIsNotRebuiltAgain() {
		AtomicInteger calls = new AtomicInteger();
		ReplicatedMap<Integer, String> map = deployIndex("mail", (mail) -> mail + calls.incrementAndGet());
		this.service.command(() -> map.put(1, "Ann"));
		IndexCheck check = new IndexCheck(this.service.replica().maps(), this.service.operations());
		for (boolean rebuilds : List.of(true, false)) {
			check.doubtAll();
			check.runIfDue((TypedMap<?, ?>) map, true);
			assertThat(this.service.settle() > 0).isEqualTo(rebuilds);
		}
		assertIndexIncomplete(() -> map.put(2, "Bob"));
	}

	private void checkIndexes(ReplicatedMap<?, ?> map, boolean primary) {
		IndexCheck check = new IndexCheck(this.service.replica().maps(), this.service.operations());
		check.doubtAll();
		check.runIfDue((TypedMap<?, ?>) map, primary);
	}

	private void assertIndexIncomplete(Runnable command) {
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> this.service.command(command))
			.extracting(CommandRejectedException::getReason)
			.isEqualTo(CommandRejectedException.Reason.INDEX_INCOMPLETE);
	}

	static Stream<Arguments> ordinaryChanges() {
		return Stream.of(Arguments.of(new Added("ann", "a@b", List.of(), "1"), User.class),
				Arguments.of(new Added("ann", "a@b", List.of(), null), NameAndPhone.class),
				Arguments.of(new RenamedMail("ann", "a@b", List.of()), RenameStep2.class),
				Arguments.of(new RenameStep2("ann", "a@b"), AliasedAndRemoved.class),
				Arguments.of(new Cart("tea", List.of(new Line("ann", "tea"))), ShorterCart.class),
				Arguments.of(new Visits(1), ManyVisits.class), Arguments.of(Status.CANCELED, LaterStatus.class),
				Arguments.of(new Wallet(new Payment.Card("1")), LaterWallet.class));
	}

	@ParameterizedTest
	@MethodSource("ordinaryChanges")
	void changeThatTheGuideAllowsIsNotReported(Object before, Class<?> after) {
		store(1, before);
		deploy(1, after);
		assertThat(warnings()).isEmpty();
	}

	@Test
	void indexOfAnEnumThatKeepsItsStoredNamesIsNotReported() {
		ReplicatedMap<Integer, Status> map = deployIndexOf(Status.class);
		this.service.command(() -> map.put(1, Status.CANCELED));
		deployIndexOf(LaterStatus.class);
		assertThat(warnings()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(classes = { User.class, Added.class, Removed.class, RenameStep2.class, AliasedAndRemoved.class,
			Silenced.class })
	void ordinaryChangeIsNotReported(Class<?> type) {
		store(1, new User("ann", "a@b", List.of()));
		deploy(1, type);
		assertThat(warnings()).isEmpty();
	}

	@Test
	void renameIsReportedEvenIfAMigrationWaits() {
		store(1, new User("ann", "a@b", List.of()));
		this.service
			.deploy((state) -> state.map("m", Integer.class, RenamedMail.class).migrate("fill", 1, (id, user) -> user));
		assertThat(warnings()).singleElement().asString().contains("@JsonAlias(\"mail\")");
	}

	@Test
	void unreadableEntryIsReported() {
		store(Long.MAX_VALUE, "kept");
		deploy(1, String.class);
		assertThat(warnings()).singleElement().asString().contains("cannot read 1 of 1");
	}

	private ReplicatedMap<Integer, String> deployIndex(String name, UnaryOperator<String> function) {
		return this.service.deploy((state) -> {
			ReplicatedMap<Integer, String> map = state.map("m", Integer.class, String.class);
			map.uniqueIndex(name, String.class, function);
			return map;
		});
	}

	private <V> ReplicatedMap<Integer, V> deployIndexOf(Class<V> type) {
		return this.service.deploy((state) -> {
			ReplicatedMap<Integer, V> map = state.map("m", Integer.class, type);
			map.uniqueIndex("value", type, (value) -> value);
			return map;
		});
	}

	private ReplicatedMap<Object, Object> store(Object key, Object value) {
		ReplicatedMap<Object, Object> map = deploy(key, value.getClass());
		this.service.command(() -> map.put(key, value));
		return map;
	}

	@SuppressWarnings("unchecked")
	private ReplicatedMap<Object, Object> deploy(Object key, Class<?> valueType) {
		return this.service
			.deploy((state) -> state.map("m", (Class<Object>) key.getClass(), (Class<Object>) valueType));
	}

	private void assertFinds(Object key) {
		ReplicatedMap<Object, Object> map = deploy(key, String.class);
		assertThat(problem()).isNull();
		assertThat(this.service.query(() -> map.size() + " " + map.get(key))).isEqualTo("1 kept");
	}

	private @Nullable String problem() {
		return this.service.replica().maps().keyWatch().problem();
	}

	private List<String> warnings() {
		return EntryCheck
			.ofSample(Objects.requireNonNull(this.service.replica().maps().find("m")), this.service.view(), null)
			.warnings()
			.toList();
	}

	record Line(String customer, String item) {
	}

	record LowerCaseLine(String customer, String item) {

		LowerCaseLine {
			customer = customer.toLowerCase(Locale.ROOT);
		}

	}

	record Cart(String item, List<Line> lines) {
	}

	record ShorterCart(String item, List<ShorterLine> lines) {
	}

	record ShorterLine(String customer) {
	}

	record Level(double value) {
	}

	record LabelledLevel(double value, String label) {
	}

	record Price(BigDecimal amount) {
	}

	record WholePrice(long amount) {
	}

	record Account(String mail, int visits, boolean active, String note) {
	}

	@JsonInclude(JsonInclude.Include.NON_DEFAULT)
	record RenamedAccount(String email, int logins, boolean enabled, String note) {
	}

	record AliasedAccount(@JsonAlias("mail") String email, @JsonAlias("visits") int logins,
			@JsonAlias("active") boolean enabled, String note) {
	}

	record Customer(Account account) {
	}

	record Client(@JsonAlias("account") PartlyAliasedAccount login) {
	}

	record AliasedClient(AliasedAccount login) {
	}

	@JsonInclude(JsonInclude.Include.NON_DEFAULT)
	record SummarizedAccount(String email, String note, String summary) {

		SummarizedAccount {
			email = Objects.requireNonNullElse(email, "none");
			summary = Objects.requireNonNullElse(summary, note);
		}

	}

	@JsonInclude(JsonInclude.Include.NON_DEFAULT)
	static final class PartlyAliasedAccount {

		String email = "none";

		@JsonAlias("visits")
		int logins;

		boolean active;

		String note = "";

	}

	record Contact(List<String> mail, String role, Instant created, List<String> labels, String name, String note) {
	}

	@JsonInclude(JsonInclude.Include.NON_DEFAULT)
	static final class RenamedContact {

		private static final AtomicLong SECONDS = new AtomicLong();

		List<String> email = List.of();

		String group = "user";

		/** Like the current time, this default differs for each object. */
		Instant createdAt = Instant.ofEpochSecond(SECONDS.incrementAndGet());

		@JsonAlias("labels")
		List<String> tags = List.of();

		@JsonAlias("name")
		String fullName = "";

		String note = "";

	}

	record AliasedContact(@JsonAlias("mail") List<String> email, @JsonAlias("role") String group,
			@JsonAlias("created") Instant createdAt, List<String> tags, String fullName, String note) {
	}

	record Toggle(String name) implements Command<Void> {
	}

	record Tickets<K>(ReplicatedMap<K, String> map, Function<String, K> keys) {

		@ReplicatedCommand
		void toggle(Toggle command) {
			this.map.compute(this.keys.apply(command.name()), (key, value) -> (value == null) ? "" : null);
		}

	}

	record Swapped(String item, String customer) {
	}

	record Longer(String customer, String item, int size) {
	}

	record Renamed(String buyer, DayOfWeek day) {
	}

	record User(String name, String mail, List<Line> lines) {
	}

	record RenamedMail(String name, @Nullable String email, List<Line> lines) {
	}

	@JsonIgnoreProperties(ignoreUnknown = true)
	record RenamedLeniently(String name, String email, List<Line> lines) {
	}

	record RenamedLine(String customer, String product) {
	}

	record RenamedInList(String name, String mail, List<RenamedLine> lines) {
	}

	record Added(String name, String mail, List<Line> lines, @Nullable String phone) {
	}

	record RenamedPhone(String name, String mail, List<Line> lines, @Nullable String mobile) {
	}

	record Removed(String name) {
	}

	record AliasedAndRemoved(@JsonAlias("mail") String email) {
	}

	@JsonIgnoreProperties("mail")
	record Silenced(String name, String phone, List<Line> lines) {
	}

	static class RenamedBean {

		public String name = "";

		public String email = "";

		public List<Line> lines = List.of();

	}

	record NameAndPhone(String name, @Nullable String phone) {
	}

	record RenameStep2(String name, @JsonProperty("mail") @JsonAlias("email") String email) {
	}

	record Visits(int count) {
	}

	record ManyVisits(long count) {
	}

	enum Status {

		OPEN, CANCELED

	}

	enum LaterStatus {

		OPEN, PAID,

		@JsonProperty("CANCELED")
		CANCELLED

	}

	enum ShorterStatus {

		CANCELED

	}

	enum RenamedStatus {

		ACTIVE, CANCELED

	}

	record Ticket(int number, Status status) {
	}

	record RenamedTicket(int number, RenamedStatus status) {
	}

	record TwoEnums(Status status, DayOfWeek day) {
	}

	record Wallet(Payment payment) {
	}

	sealed interface Payment {

		record Card(String number) implements Payment {
		}

	}

	record LaterWallet(LaterPayment payment, int points) {
	}

	sealed interface LaterPayment {

		record Card(String number, String holder) implements LaterPayment {
		}

		record Cash(long cents) implements LaterPayment {
		}

	}

}
