package dev.viewstamped.internal.feature.maintenance;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.maintenance.DropCommands.DropMap;
import dev.viewstamped.internal.feature.timer.TimerOperations.CountTimers;
import dev.viewstamped.internal.feature.timer.TimerOperations.ResolveParked;
import dev.viewstamped.internal.feature.timer.TimerOperations.TimerCounts;
import dev.viewstamped.internal.feature.timer.Timers;
import dev.viewstamped.internal.handler.execution.ServiceGroup;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests each row of the table "What a release may change" in the guide. The old release
 * writes, the new release reads and writes, and then the old release returns.
 */
class ReleaseTableTests {

	private final MaintainedService service = new MaintainedService();

	/** The arguments that the handlers of all releases have received. */
	private final List<String> calls = new ArrayList<>();

	@Test
	void eachRowHasATest() throws IOException {
		List<String> rows = Files.readAllLines(Path.of("../docs/guide/releases.md"))
			.stream()
			.dropWhile((line) -> !line.startsWith("| The new release |"))
			.takeWhile((line) -> line.startsWith("|"))
			.skip(2)
			.map((line) -> line.split("\\|", -1)[1].strip().replaceAll("\\[(.*?)]\\(.*?\\)", "$1"))
			.toList();
		Stream<String> tested = Stream.of(getClass().getDeclaredMethods())
			.filter((method) -> method.isAnnotationPresent(Row.class))
			.map((method) -> method.getAnnotation(Row.class).value());
		assertThat(tested.distinct()).containsExactlyInAnyOrderElementsOf(rows);
	}

	@Test
	@Row("Adds a command or a query")
	void timerOfAnAddedCommandWaitsAfterARollback() {
		deployHandlers(new Reminders(this.calls));
		byte[] call = this.service.replica().payload(new Remind("call"));
		byte[] query = this.service.replica().payload(new CountReminders());
		deployHandlers();
		assertRejected(call, query);

		deployHandlers(new Reminders(this.calls));
		send(call);
		assertThat(ask(query)).isEqualTo(1);
		this.service.schedule(new Remind("timer"));

		deployHandlers();
		assertRejected(call, query);
		assertTimersLeft(1, 0);

		deployHandlers(new Reminders(this.calls));
		assertTimersLeft(0, 0);
		assertThat(this.calls).containsExactly("call", "timer");
	}

	@Test
	@Row("Adds a parameter")
	void addedParameterIsNullForOldCallersAndIgnoredByTheOldRelease() {
		deployHandlers(new Reminders(this.calls));
		byte[] oldCall = this.service.replica().payload(new Remind("old"));
		deployHandlers(new AddressedReminders(this.calls));
		byte[] newCall = this.service.replica().payload(new RemindUser("new", "Ann"));

		deployHandlers(new OptionalParameter(this.calls));
		send(oldCall);
		send(newCall);
		deployHandlers(new RequiredParameter(this.calls));
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> send(oldCall))
			.withMessageContaining("'user' is missing");

		deployHandlers(new OneParameter(this.calls));
		send(newCall);
		assertThat(this.calls).containsExactly("old for null", "new for Ann", "new");
	}

	@Test
	@Row("Adds a parameter")
	void timerWithAnAddedParameterIsParkedAfterARollback() {
		deployHandlers(new Reminders(this.calls));
		this.service.schedule(new Remind("old"));

		deployHandlers(new AddressedReminders(this.calls));
		assertTimersLeft(0, 0);
		this.service.schedule(new RemindUser("without", null));
		this.service.schedule(new RemindUser("with", "Ann"));

		deployHandlers(new Reminders(this.calls));
		assertTimersLeft(0, 1);

		deployHandlers(new AddressedReminders(this.calls));
		this.service.operations().execute(new ResolveParked("remind", true, null));
		assertTimersLeft(0, 0);
		assertThat(this.calls).containsExactly("old for null", "without", "with for Ann");
	}

	@Test
	@Row("Changes what a handler computes")
	void changedHandlerTakesEffectOnThePrimaryAndItsResultsRemain() {
		Function<ReplicatedState, Object> oldRelease = (state) -> new Counters(state, 1);
		ServiceGroup group = new ServiceGroup(oldRelease, (state) -> new Counters(state, 10));
		assertThat(group.execute(new Increment("updated"))).isEqualTo(1);

		group.makePrimary(1);
		assertThat(group.execute(new Increment("updated"))).isEqualTo(11);
		assertThat(group.execute(new Increment("added"))).isEqualTo(10);

		group.restart(1, oldRelease);
		group.makePrimary(0);
		assertThat(group.execute(new Increment("updated"))).isEqualTo(12);
		assertThat(group.execute(new Increment("added"))).isEqualTo(11);
	}

	@Test
	@Row("Removes or renames a command or a query")
	void timersOfARenamedCommandWaitForTheReleaseThatKnowsTheirName() {
		deployHandlers(new Reminders(this.calls));
		byte[] call = this.service.replica().payload(new Remind("call"));
		byte[] query = this.service.replica().payload(new CountReminders());
		this.service.schedule(new Remind("old timer"));

		deployHandlers(new Alerts(this.calls));
		assertRejected(call, query);
		assertTimersLeft(1, 0);
		this.service.schedule(new Alert("new timer"));

		deployHandlers(new Reminders(this.calls));
		send(call);
		assertTimersLeft(1, 0);
		assertThat(this.calls).containsExactly("call", "old timer");

		deployHandlers(new Alerts(this.calls));
		assertTimersLeft(0, 0);
		assertThat(this.calls).endsWith("new timer");
	}

	static Stream<Arguments> addedOrRemovedProperties() {
		return Stream.of(Arguments.of(StringItem.class, "a", null), Arguments.of(IntItem.class, 2, 0));
	}

	@ParameterizedTest
	@MethodSource("addedOrRemovedProperties")
	@Row("Adds a property")
	void addedPropertySurvivesUpdatesByTheOldRelease(Class<?> type, Object value, @Nullable Object absent) {
		deploy(BareItem.class).putAll(null, "edited", "updated");

		Items added = deploy(type);
		assertThat(added.get("updated")).isEqualTo(absent);
		added.editNotes("edited");
		added.putAll(value, "updated", "added", "replaced");

		Items old = deploy(BareItem.class);
		old.editNotes("edited", "updated", "added");
		old.overwrite("replaced", null);

		assertThat(deploy(type).getAll("edited", "updated", "added", "replaced")).containsExactly(absent, value, value,
				absent);
	}

	@Test
	@Row("Adds a property")
	void addedPropertyParksTimersUnlessItIsNullAndLeavesResultsReadable() {
		deployHandlers(new StringOrders());
		this.service.operations().execute(new StringOrders.Order("with", "a"));
		this.service.operations().execute(new StringOrders.Order("without", null));
		this.service.schedule(new StringOrders.Ship(new StringItem("with", "a")));
		this.service.schedule(new StringOrders.Ship(new StringItem("without", null)));

		deployHandlers(new BareOrders());
		assertTimersLeft(0, 1);
		assertThat(this.service.operations().execute(new BareOrders.Order("without", null)))
			.isEqualTo(new BareItem("first"));
		assertThat(this.service.operations().execute(new BareOrders.Order("with", "a")))
			.isEqualTo(new BareItem("first"));
	}

	@Test
	@Row("Adds a property")
	void addedPropertyLeavesEventsReadable() {
		assertThat(readAsEvent(new StringItem("note", null), BareItem.class)).isEqualTo(new BareItem("note"));
		assertThat(readAsEvent(new StringItem("note", "a"), BareItem.class)).isEqualTo(new BareItem("note"));
	}

	@ParameterizedTest
	@MethodSource("addedOrRemovedProperties")
	@Row("Removes a property")
	void removedPropertyIsKeptInOldEntries(Class<?> type, Object value, @Nullable Object absent) {
		deploy(type).putAll(value, "edited", "replaced");

		Items removed = deploy(BareItem.class);
		removed.editNotes("edited");
		removed.put("added", null);
		removed.overwrite("replaced", null);

		assertThat(deploy(type).getAll("edited", "replaced", "added")).containsExactly(value, absent, absent);
	}

	@Test
	@Row("Removes a property")
	void newEntryIsUnreadableIfTheOldConstructorRequiresTheRemovedProperty() {
		deploy(RequiredItem.class).put("edited", "a");

		Items removed = deploy(BareItem.class);
		removed.editNotes("edited");
		removed.put("added", null);

		Items old = deploy(RequiredItem.class);
		assertThat(old.get("edited")).isEqualTo("a");
		old.assertUnreadable("added");
	}

	@Test
	@Row("Removes a property")
	void removedPropertyIsErasedFromAListElementThatCannotBeMatched() {
		deploy(StringListItem.class).putAll(List.of(new StringItem("first", "a")), "changed", "extended", "both");

		Items removed = deploy(BareListItem.class);
		removed.put("changed", List.of(new BareItem("changed")));
		removed.put("extended", List.of(new BareItem("first"), new BareItem("second")));
		removed.put("both", List.of(new BareItem("changed"), new BareItem("second")));

		assertThat(deploy(StringListItem.class).getAll("changed", "extended", "both")).containsExactly(
				List.of(new StringItem("changed", "a")),
				List.of(new StringItem("first", "a"), new StringItem("second", null)),
				List.of(new StringItem("changed", null), new StringItem("second", null)));
	}

	@Test
	@Row("Removes a property")
	void ignoredPropertyKeepsTimersEventsAndRememberedResultsReadable() {
		deployHandlers(new StringOrders());
		this.service.operations().execute(new StringOrders.Order("key", "a"));
		this.service.schedule(new StringOrders.Ship(new StringItem("old", "a")));

		deployHandlers(new IgnoringOrders());
		assertTimersLeft(0, 0);
		assertThat(this.service.operations().execute(new IgnoringOrders.Order("key", "a")))
			.isEqualTo(new IgnoringItem("first"));
		assertThat(readAsEvent(new StringItem("old", "a"), IgnoringItem.class)).isEqualTo(new IgnoringItem("old"));
		this.service.schedule(new IgnoringOrders.Ship(new IgnoringItem("new")));

		deployHandlers(new StringOrders());
		assertTimersLeft(0, 0);
	}

	@Test
	@Row("Removes a property")
	void ignoredPropertyIsErasedByAnUpdate() {
		deploy(StringItem.class).putAll("a", "untouched", "edited");

		deploy(IgnoringItem.class).editNotes("edited");

		assertThat(deploy(StringItem.class).getAll("untouched", "edited")).containsExactly("a", null);
	}

	@ParameterizedTest
	@MethodSource("addedOrRemovedProperties")
	@Row("Removes one property and adds another")
	void replacedPropertyMustBeListedAndIsThenRolledBack(Class<?> type, Object value, @Nullable Object absent) {
		deploy(type).putAll(value, "untouched", "updated");
		deploy(RenamedItem.class).assertUnreadable("untouched");

		deploy(ReplacingItem.class).putAll("new", "updated", "added");

		Items old = deploy(type);
		old.editNotes("updated", "added");
		assertThat(old.getAll("untouched", "updated", "added")).containsExactly(value, absent, absent);
		assertThat(deploy(ReplacingItem.class).getAll("updated", "added")).containsOnly("new");
	}

	static Stream<Arguments> widenedTypes() {
		return Stream.of(Arguments.of(IntItem.class, 2, LongItem.class, 2L, 1L << 31),
				Arguments.of(LongItem.class, 2L, BigIntegerItem.class, BigInteger.TWO, BigInteger.TWO.pow(63)),
				Arguments.of(IntItem.class, 2, IntegerItem.class, 2, null),
				Arguments.of(FloatItem.class, 0.1f, DoubleItem.class, 0.1, 0.123456789012),
				Arguments.of(DoubleItem.class, 0.1, DecimalItem.class, new BigDecimal("0.1"),
						new BigDecimal("0.12345678901234567891")),
				Arguments.of(StatusItem.class, Status.OPEN, StringItem.class, "OPEN", "open"));
	}

	@ParameterizedTest
	@MethodSource("widenedTypes")
	@Row("Widens a property, as from `int` to `long` or `Integer`")
	void widenedPropertyIsReadAfterARollbackIfItFits(Class<?> narrowType, Object narrow, Class<?> wideType, Object wide,
			@Nullable Object tooWide) {
		deploy(narrowType).putAll(narrow, "edited", "grown");

		Items widened = deploy(wideType);
		assertThat(widened.get("edited")).isEqualTo(wide);
		widened.editNotes("edited");
		widened.put("added", wide);
		widened.put("grown", tooWide);

		Items old = deploy(narrowType);
		assertThat(old.getAll("edited", "added")).containsExactly(narrow, narrow);
		old.assertUnreadable("grown");

		assertThat(deploy(wideType).get("grown")).isEqualTo(tooWide);
	}

	static Stream<Arguments> floatingPointTypes() {
		return Stream.of(Arguments.of(IntItem.class, 2, DoubleItem.class, 2.0),
				Arguments.of(IntItem.class, 2, FloatItem.class, 2.0f),
				Arguments.of(LongItem.class, 2L, DoubleItem.class, 2.0));
	}

	@ParameterizedTest
	@MethodSource("floatingPointTypes")
	@Row("Changes an integer property to `float`, `double` or `BigDecimal`")
	void anyWriteOfAFloatingPointNumberIsUnreadableAfterARollback(Class<?> integerType, Object integer,
			Class<?> floatingType, Object floating) {
		deploy(integerType).putAll(integer, "read", "edited");

		Items changed = deploy(floatingType);
		this.service.command(() -> changed.map.get("read"));
		changed.editNotes("edited");
		changed.put("added", floating);

		Items old = deploy(integerType);
		assertThat(old.get("read")).isEqualTo(integer);
		old.assertUnreadable("edited", "added");

		assertThat(deploy(floatingType).getAll("read", "edited", "added")).containsOnly(floating);
	}

	@Test
	@Row("Changes an integer property to `float`, `double` or `BigDecimal`")
	void integerThatADoubleWouldRoundIsUnreadable() {
		deploy(LongItem.class).put("large", Long.MAX_VALUE);

		deploy(DoubleItem.class).assertUnreadable("large");

		assertThat(deploy(LongItem.class).get("large")).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	@Row("Changes an integer property to `float`, `double` or `BigDecimal`")
	void bigDecimalIsReadAfterARollbackOnlyIfItsScaleIsZero() {
		deploy(IntItem.class).putAll(2, "edited", "scaled");

		Items changed = deploy(DecimalItem.class);
		changed.editNotes("edited");
		changed.put("added", BigDecimal.TEN);
		changed.put("scaled", new BigDecimal("2.0"));
		changed.put("stripped", BigDecimal.TEN.stripTrailingZeros());

		Items old = deploy(IntItem.class);
		assertThat(old.getAll("edited", "added")).containsExactly(2, 10);
		old.assertUnreadable("scaled", "stripped");
	}

	static Stream<Arguments> otherTypes() {
		return Stream.of(Arguments.of(IntItem.class, 2, StringItem.class, "2"),
				Arguments.of(LongItem.class, 2L, InstantItem.class, Instant.EPOCH),
				Arguments.of(StringItem.class, "a", ListItem.class, List.of("a")));
	}

	@ParameterizedTest
	@MethodSource("otherTypes")
	@Row("Gives a property another type")
	void eachReleaseReadsOnlyItsOwnType(Class<?> oldType, Object oldValue, Class<?> newType, Object newValue) {
		assertEachReleaseReadsOnlyWhatItWrote(oldType, oldValue, newType, newValue);
	}

	@Test
	@Row("Gives a property another type")
	void setErasesTheDuplicatesOfAListWithAnyWrite() {
		deploy(ListItem.class).putAll(List.of("a", "a"), "read", "edited");

		Items changed = deploy(SetItem.class);
		assertThat(changed.get("read")).isEqualTo(Set.of("a"));
		this.service.command(() -> changed.map.get("read"));
		changed.editNotes("edited");
		changed.put("added", Set.of("b"));

		assertThat(deploy(ListItem.class).getAll("read", "edited", "added")).containsExactly(List.of("a", "a"),
				List.of("a"), List.of("b"));
	}

	@Test
	@Row("Gives a property another type")
	void oldSetDropsTheDuplicatesThatAListHasWritten() {
		deploy(SetItem.class).putAll(Set.of("a"), "edited", "updated");

		Items changed = deploy(ListItem.class);
		changed.editNotes("edited");
		changed.putAll(List.of("a", "a"), "updated", "added");

		assertThat(deploy(SetItem.class).getAll("edited", "updated", "added")).containsOnly(Set.of("a"));
	}

	@Test
	@Row("Renames a property")
	void eachReleaseReadsOnlyItsOwnNameOfAProperty() {
		assertEachReleaseReadsOnlyWhatItWrote(StringItem.class, "old", RenamedItem.class, "new");
	}

	static Stream<Arguments> addedAlternatives() {
		return Stream.of(
				Arguments.of(StatusItem.class, Status.OPEN, LongerStatusItem.class, LongerStatus.OPEN,
						LongerStatus.PAID),
				Arguments.of(PaymentItem.class, new Payment.Cash(1), LongerPaymentItem.class, new LongerPayment.Cash(1),
						new LongerPayment.Card(1)));
	}

	@ParameterizedTest
	@MethodSource("addedAlternatives")
	@Row("Adds an enum constant or a sealed subtype")
	void onlyValuesWithAnAddedConstantOrSubtypeAreUnreadableAfterARollback(Class<?> oldType, Object oldValue,
			Class<?> newType, Object sameValue, Object addedValue) {
		deploy(oldType).putAll(oldValue, "edited", "updated");

		Items extended = deploy(newType);
		extended.editNotes("edited");
		extended.put("added", sameValue);
		extended.put("updated", addedValue);

		Items old = deploy(oldType);
		assertThat(old.getAll("edited", "added")).containsOnly(oldValue);
		old.assertUnreadable("updated");

		assertThat(deploy(newType).get("updated")).isEqualTo(addedValue);
	}

	@Test
	@Row("Adds an enum constant or a sealed subtype")
	void keyWithAnAddedConstantTakesTheOldReleaseOutOfService() {
		store(Status.OPEN, "old");
		store(LongerStatus.OPEN, "updated");
		store(LongerStatus.CANCELED, "added");
		assertFinds(Status.OPEN, "updated");
		assertFinds(Status.CANCELED, "added");

		store(LongerStatus.PAID, "paid");
		assertOutOfService(Status.OPEN);
		assertFinds(LongerStatus.PAID, "paid");
	}

	@Test
	@Row("Renames or removes an enum constant")
	void eachReleaseReadsOnlyItsOwnNameOfAConstant() {
		assertEachReleaseReadsOnlyWhatItWrote(StatusItem.class, Status.CANCELED, RenamedStatusItem.class,
				RenamedStatus.CANCELLED);
	}

	@Test
	@Row("Renames or removes an enum constant")
	void valueWithARemovedConstantIsReadAfterARollback() {
		Items old = deploy(LongerStatusItem.class);
		old.put("paid", LongerStatus.PAID);
		old.put("edited", LongerStatus.OPEN);

		Items removed = deploy(StatusItem.class);
		removed.assertUnreadable("paid");
		removed.editNotes("edited");
		removed.put("added", Status.OPEN);

		assertThat(deploy(LongerStatusItem.class).getAll("paid", "edited", "added")).containsExactly(LongerStatus.PAID,
				LongerStatus.OPEN, LongerStatus.OPEN);
	}

	@Test
	@Row("Renames or removes an enum constant")
	void keyWithARenamedOrRemovedConstantKeepsTheNewReleaseOutOfService() {
		store(LongerStatus.PAID, "old");
		assertOutOfService(Status.OPEN);
		assertOutOfService(RenamedStatus.OPEN);
		assertFinds(LongerStatus.PAID, "old");
	}

	@Test
	@Row("Renames or removes an enum constant")
	void keyWithTheNewNameOfAConstantTakesTheOldReleaseOutOfService() {
		store(Status.OPEN, "old");
		store(RenamedStatus.CANCELLED, "added");
		assertOutOfService(Status.OPEN);
		assertFinds(RenamedStatus.OPEN, "old");
	}

	@Test
	@Row("Renames or removes an enum constant")
	void constantThatKeepsItsStoredNameIsReadByBothReleases() {
		assertBothReleasesReadEverything(StatusItem.class, Status.CANCELED, KeptStatusItem.class, KeptStatus.CANCELLED);
	}

	@Test
	@Row("Renames a sealed subtype")
	void eachReleaseReadsOnlyItsOwnNameOfASubtype() {
		assertEachReleaseReadsOnlyWhatItWrote(PaymentItem.class, new Payment.Cash(1), RenamedPaymentItem.class,
				new RenamedPayment.Coins(1));
	}

	@Test
	@Row("Renames a sealed subtype")
	void subtypeThatKeepsItsStoredNameIsReadByBothReleases() {
		assertBothReleasesReadEverything(PaymentItem.class, new Payment.Cash(1), KeptPaymentItem.class,
				new KeptPayment.Coins(1));
	}

	static Stream<Arguments> compatibleKeys() {
		return Stream.of(Arguments.of(1, 1L, 2, 2L), Arguments.of(1L, 1, 2L, 2),
				Arguments.of(1L, BigInteger.ONE, 2L, BigInteger.TWO),
				Arguments.of(Status.CANCELED, KeptStatus.CANCELLED, Status.OPEN, KeptStatus.OPEN),
				Arguments.of(new TextKey("OPEN"), new StatusKey(Status.OPEN), new TextKey("CANCELED"),
						new StatusKey(Status.CANCELED)));
	}

	@ParameterizedTest
	@MethodSource("compatibleKeys")
	@Row("Gives a map's keys a compatible type")
	void compatibleKeysAreFoundByBothReleases(Object oldKey, Object newKey, Object otherOldKey, Object otherNewKey) {
		store(oldKey, "old");

		assertFinds(newKey, "old");
		store(newKey, "updated");
		store(otherNewKey, "added");

		assertFinds(oldKey, "updated");
		assertFinds(otherOldKey, "added");
	}

	@Test
	@Row("Gives a map's keys a compatible type")
	void keyThatIsTooLargeFailsTheListingsOfTheOldRelease() {
		store(1, "old");
		store(Long.MAX_VALUE, "added");

		assertFinds(1, "old");
		ReplicatedMap<Object, String> old = deployKeysLike(1);
		assertThatExceptionOfType(RuntimeException.class)
			.isThrownBy(() -> this.service.query(() -> old.keys().toList()))
			.withMessageContaining("A key cannot be read");
		store(1, "updated");

		assertFinds(Long.MAX_VALUE, "added");
	}

	@Test
	@Row("Gives a map's keys a compatible type")
	void stringThatIsNoConstantTakesTheOldReleaseOutOfService() {
		store(new StatusKey(Status.OPEN), "old");
		store(new TextKey("other"), "added");
		assertOutOfService(new StatusKey(Status.OPEN));
		assertFinds(new TextKey("OPEN"), "old");
	}

	@Test
	@Row("Gives a map's keys another type")
	void releaseWithAnotherKeyTypeCannotWrite() {
		store("a", "old");
		assertOutOfService(new UUID(1, 2));
		assertFinds("a", "old");
	}

	@Test
	@Row("Gives a map's keys another type")
	void firstKeyInAnEmptyMapTakesTheOldReleaseOutOfService() {
		store("a", "old");
		this.service.command(deployKeysLike("a")::clear);

		store(new UUID(1, 2), "added");
		assertOutOfService("a");
		assertFinds(new UUID(1, 2), "added");
	}

	@Test
	@Row("Renames a map")
	void eachNameOfAMapKeepsItsOwnEntries() {
		deploy(IntItem.class).put("updated", 1);

		Items renamed = deploy("renamed", IntItem.class);
		assertThat(renamed.keys()).isEmpty();
		renamed.putAll(2, "updated", "added");

		Items old = deploy(IntItem.class);
		assertThat(old.keys()).containsExactly("updated");
		assertThat(old.get("updated")).isEqualTo(1);

		assertThat(deploy("renamed", IntItem.class).getAll("updated", "added")).containsOnly(2);
	}

	@Test
	@Row("Stops using a map")
	void unusedMapIsKeptUntilItIsDropped() {
		deploy(IntItem.class).put("old", 1);

		deploy("other", IntItem.class).put("added", 2);
		this.service.settle();
		assertThat(deploy(IntItem.class).get("old")).isEqualTo(1);

		deploy("other", IntItem.class);
		this.service.operations().execute(new DropMap("items", 100));
		assertThat(deploy(IntItem.class).keys()).isEmpty();
	}

	private void assertEachReleaseReadsOnlyWhatItWrote(Class<?> oldType, Object oldValue, Class<?> newType,
			Object newValue) {
		deploy(oldType).put("old", oldValue);

		Items changed = deploy(newType);
		changed.assertUnreadable("old");
		changed.put("added", newValue);

		Items old = deploy(oldType);
		assertThat(old.get("old")).isEqualTo(oldValue);
		old.assertUnreadable("added");

		assertThat(deploy(newType).get("added")).isEqualTo(newValue);
	}

	private void assertBothReleasesReadEverything(Class<?> oldType, Object oldValue, Class<?> newType,
			Object newValue) {
		deploy(oldType).put("edited", oldValue);

		Items changed = deploy(newType);
		assertThat(changed.get("edited")).isEqualTo(newValue);
		changed.editNotes("edited");
		changed.put("added", newValue);

		assertThat(deploy(oldType).getAll("edited", "added")).containsOnly(oldValue);
	}

	private Items deploy(Class<?> itemType) {
		return deploy("items", itemType);
	}

	@SuppressWarnings("unchecked")
	private Items deploy(String map, Class<?> itemType) {
		return new Items(this.service.deploy((state) -> state.map(map, String.class, (Class<Item>) itemType)),
				itemType);
	}

	@SuppressWarnings("unchecked")
	private ReplicatedMap<Object, String> deployKeysLike(Object key) {
		return this.service.deploy((state) -> state.map("keys", (Class<Object>) key.getClass(), String.class));
	}

	/** Deploy the release that has the key's type, and store an entry. */
	private void store(Object key, String value) {
		ReplicatedMap<Object, String> map = deployKeysLike(key);
		this.service.command(() -> map.put(key, value));
	}

	/** Deploy the release that has the key's type, and check that it finds an entry. */
	private void assertFinds(Object key, String value) {
		ReplicatedMap<Object, String> map = deployKeysLike(key);
		assertThat(this.service.replica().service().calls().canUseState()).isTrue();
		assertThat(this.service.query(() -> map.get(key))).isEqualTo(value);
	}

	/** Deploy the release that has the key's type, and check that it refuses the map. */
	private void assertOutOfService(Object key) {
		ReplicatedMap<Object, String> map = deployKeysLike(key);
		assertThat(this.service.replica().service().calls().canUseState()).isFalse();
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> this.service.command(() -> map.put(key, "refused")));
	}

	private void deployHandlers(Object... beans) {
		this.service.deploy((state) -> state, beans);
	}

	/** Send a command as a caller of any release has encoded it. */
	private void send(byte[] command) {
		this.service.replica().decode(new Remind(""), this.service.operations().commit(command));
	}

	private @Nullable Integer ask(byte[] query) {
		return this.service.replica().decode(new CountReminders(), this.service.replica().read(query));
	}

	/** Check what makes the primary reject a command and a query as unknown. */
	private void assertRejected(byte[] command, byte[] query) {
		assertThat(this.service.replica().service().calls().hasCommandHandler(command)).isFalse();
		assertThat(this.service.replica().service().calls().hasQueryHandler(query)).isFalse();
	}

	/** Read an event in the way that the outbox does. */
	private static Object readAsEvent(StringItem event, Class<?> type) {
		byte[] json = ValueCodec.<StringItem>of(StringItem.class, ExactJson.mapper()).encode(event);
		return ValueCodec.of(type, ExactJson.mapper()).decode(json);
	}

	/** Let each timer try to run, and check how many remain. */
	private void assertTimersLeft(int waiting, int parked) {
		for (long i = countTimers().pending(); i > 0; i--) {
			this.service.operations().commit(Timers.runCommand());
		}
		assertThat(countTimers().pending()).as("waiting timers").isEqualTo(waiting);
		assertThat(countTimers().parked()).as("parked timers").isEqualTo(parked);
	}

	private TimerCounts countTimers() {
		return this.service.operations().query(new CountTimers());
	}

	/** The row of the table that a test covers, identified by its first cell. */
	@Retention(RetentionPolicy.RUNTIME)
	@interface Row {

		String value();

	}

	/**
	 * A map as the deployed release declares it. Its methods take and return the property
	 * that differs between the releases.
	 */
	private final class Items {

		private final MaintainedService service = ReleaseTableTests.this.service;

		private final ReplicatedMap<String, Item> map;

		private final Class<?> type;

		Items(ReplicatedMap<String, Item> map, Class<?> type) {
			this.map = map;
			this.type = type;
		}

		/** Add or update an entry, which is read first. */
		void put(String key, @Nullable Object value) {
			this.service.command(() -> this.map.compute(key, (same, item) -> create("note", value)));
		}

		void putAll(@Nullable Object value, String... keys) {
			Stream.of(keys).forEach((key) -> put(key, value));
		}

		/** Replace an entry without reading it. */
		void overwrite(String key, @Nullable Object value) {
			this.service.command(() -> this.map.put(key, create("overwritten", value)));
		}

		/** Change only the property that is the same in all releases. */
		void editNotes(String... keys) {
			for (String key : keys) {
				this.service.command(() -> {
					Item item = Objects.requireNonNull(this.map.get(key));
					this.map.put(key, create(item.note() + " edited", valueOf(item)));
				});
			}
		}

		@Nullable Object get(String key) {
			return valueOf(this.service.query(() -> Objects.requireNonNull(this.map.get(key))));
		}

		List<@Nullable Object> getAll(String... keys) {
			List<@Nullable Object> values = new ArrayList<>();
			for (String key : keys) {
				values.add(get(key));
			}
			return values;
		}

		List<String> keys() {
			return this.service.query(() -> this.map.keys().toList());
		}

		/** Check that entries can be neither read nor updated. */
		void assertUnreadable(String... keys) {
			for (String key : keys) {
				assertThatIllegalStateException().as(key)
					.isThrownBy(() -> get(key))
					.withMessageContaining("cannot be read");
				assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> editNotes(key))
					.withMessageContaining("cannot be read");
			}
		}

		private Item create(String note, @Nullable Object value) {
			Constructor<?> constructor = this.type.getDeclaredConstructors()[0];
			return (Item) ((constructor.getParameterCount() == 1) ? BeanUtils.instantiateClass(constructor, note)
					: BeanUtils.instantiateClass(constructor, note, value));
		}

		private @Nullable Object valueOf(Item item) {
			RecordComponent[] components = this.type.getRecordComponents();
			return (components.length == 1) ? null
					: new DirectFieldAccessor(item).getPropertyValue(components[1].getName());
		}

	}

	/** A record with a note, and at most one further property. */
	interface Item {

		String note();

	}

	record BareItem(String note) implements Item {
	}

	@JsonIgnoreProperties("value")
	record IgnoringItem(String note) implements Item {
	}

	record RenamedItem(String note, @Nullable String text) implements Item {
	}

	@JsonIgnoreProperties("value")
	record ReplacingItem(String note, String text) implements Item {
	}

	record RequiredItem(String note, String value) implements Item {

		RequiredItem {
			Objects.requireNonNull(value);
		}

	}

	record StringItem(String note, @Nullable String value) implements Item {
	}

	record IntItem(String note, int value) implements Item {
	}

	record IntegerItem(String note, @Nullable Integer value) implements Item {
	}

	record LongItem(String note, long value) implements Item {
	}

	record BigIntegerItem(String note, BigInteger value) implements Item {
	}

	record FloatItem(String note, float value) implements Item {
	}

	record DoubleItem(String note, double value) implements Item {
	}

	record DecimalItem(String note, BigDecimal value) implements Item {
	}

	record InstantItem(String note, Instant value) implements Item {
	}

	record ListItem(String note, List<String> value) implements Item {
	}

	record SetItem(String note, Set<String> value) implements Item {
	}

	record StringListItem(String note, List<StringItem> value) implements Item {
	}

	record BareListItem(String note, List<BareItem> value) implements Item {
	}

	record StatusItem(String note, Status value) implements Item {
	}

	record LongerStatusItem(String note, LongerStatus value) implements Item {
	}

	record RenamedStatusItem(String note, RenamedStatus value) implements Item {
	}

	record KeptStatusItem(String note, KeptStatus value) implements Item {
	}

	record PaymentItem(String note, Payment value) implements Item {
	}

	record LongerPaymentItem(String note, LongerPayment value) implements Item {
	}

	record RenamedPaymentItem(String note, RenamedPayment value) implements Item {
	}

	record KeptPaymentItem(String note, KeptPayment value) implements Item {
	}

	enum Status {

		OPEN, CANCELED

	}

	enum LongerStatus {

		OPEN, PAID, CANCELED

	}

	enum RenamedStatus {

		OPEN, CANCELLED

	}

	enum KeptStatus {

		OPEN,

		@JsonProperty("CANCELED")
		CANCELLED

	}

	sealed interface Payment {

		record Cash(int cents) implements Payment {
		}

	}

	sealed interface LongerPayment {

		record Cash(int cents) implements LongerPayment {
		}

		record Card(int cents) implements LongerPayment {
		}

	}

	sealed interface RenamedPayment {

		record Coins(int cents) implements RenamedPayment {
		}

	}

	sealed interface KeptPayment {

		@JsonTypeName("Cash")
		record Coins(int cents) implements KeptPayment {
		}

	}

	record TextKey(String text) {
	}

	record StatusKey(Status status) {
	}

	@ReplicatedName("remind")
	record Remind(String text) implements Command<Void> {
	}

	@ReplicatedName("remind")
	record RemindUser(String text, @Nullable String user) implements Command<Void> {
	}

	record Alert(String text) implements Command<Void> {
	}

	record CountReminders() implements Query<Integer> {
	}

	record Reminders(List<String> calls) {

		@ReplicatedCommand
		void remind(Remind command) {
			this.calls.add(command.text());
		}

		@ReplicatedQuery
		int count(CountReminders query) {
			return this.calls.size();
		}

	}

	record AddressedReminders(List<String> calls) {

		@ReplicatedCommand
		void remind(RemindUser command) {
			this.calls.add(command.text() + " for " + command.user());
		}

	}

	record Alerts(List<String> calls) {

		@ReplicatedCommand
		void alert(Alert command) {
			this.calls.add(command.text());
		}

	}

	record OneParameter(List<String> calls) {

		@ReplicatedCommand("remind")
		public void remind(String text) {
			this.calls.add(text);
		}

	}

	record OptionalParameter(List<String> calls) {

		@ReplicatedCommand("remind")
		public void remind(String text, @Nullable String user) {
			this.calls.add(text + " for " + user);
		}

	}

	record RequiredParameter(List<String> calls) {

		@ReplicatedCommand("remind")
		public void remind(String text, String user) {
			this.calls.add(text + " for " + user);
		}

	}

	record Increment(String counter) implements Command<Integer> {
	}

	record Counters(ReplicatedMap<String, Integer> counters, int step) {

		Counters(ReplicatedState state, int step) {
			this(state.map("counters", String.class, Integer.class), step);
		}

		@ReplicatedCommand
		int increment(Increment command) {
			int next = this.counters.getOrDefault(command.counter(), 0) + this.step;
			this.counters.put(command.counter(), next);
			return next;
		}

	}

	record StringOrders() {

		@ReplicatedCommand("order")
		StringItem order(Order command) {
			return new StringItem("first", command.value());
		}

		@ReplicatedCommand("ship")
		void ship(Ship command) {
		}

		record Order(@IdempotencyKey String key, @Nullable String value) implements Command<StringItem> {
		}

		record Ship(StringItem item) implements Command<Void> {
		}

	}

	record BareOrders() {

		@ReplicatedCommand("order")
		BareItem order(Order command) {
			return new BareItem("second");
		}

		@ReplicatedCommand("ship")
		void ship(Ship command) {
		}

		record Order(@IdempotencyKey String key, @Nullable String value) implements Command<BareItem> {
		}

		record Ship(BareItem item) implements Command<Void> {
		}

	}

	record IgnoringOrders() {

		@ReplicatedCommand("order")
		IgnoringItem order(Order command) {
			return new IgnoringItem("second");
		}

		@ReplicatedCommand("ship")
		void ship(Ship command) {
		}

		record Order(@IdempotencyKey String key, @Nullable String value) implements Command<IgnoringItem> {
		}

		record Ship(IgnoringItem item) implements Command<Void> {
		}

	}

}
