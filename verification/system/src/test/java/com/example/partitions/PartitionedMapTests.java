package com.example.partitions;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.partitions.Scripts.Leg;
import com.example.partitions.Scripts.Line;
import com.example.partitions.Scripts.Maps;
import com.example.partitions.Scripts.Read;
import com.example.partitions.Scripts.ReadAll;
import com.example.partitions.Scripts.Run;
import com.example.partitions.Scripts.RunBoth;
import com.example.partitions.Scripts.RunBothByHandler;
import com.example.partitions.Scripts.RunGlobal;
import com.example.partitions.Scripts.RunOnce;
import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CursorPage;
import dev.viewstamped.EntryRange;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.UniqueIndexViolationException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests the rules that {@code docs/operations/groups.md} states, with one group.
 */
@SuppressWarnings("NullAway")
class PartitionedMapTests extends AbstractPartitionsTests {

	private static final Run ANN = Run.in("ann");

	private static final Run BOTH = Run.in("ann", "bob");

	@Autowired
	private Scripts scripts;

	private String call(Command<String> command, Function<Maps, ?> script) {
		this.scripts.setScript(script);
		return this.vr.execute(command);
	}

	private void run(Command<String> command, Consumer<Maps> script) {
		call(command, (maps) -> {
			script.accept(maps);
			return "";
		});
	}

	private String read(String key, Function<Maps, ?> script) {
		this.scripts.setScript(script);
		return this.vr.query(new Read(List.of(key)));
	}

	private String readAll(Function<Maps, ?> script) {
		this.scripts.setScript(script);
		return String.join("|", this.vr.queryAll(new ReadAll()));
	}

	/**
	 * Give "ann", "anna" and "bob" a name and three lines each, whose texts descend.
	 */
	private void fill() {
		Run all = Run.in("ann", "anna", "bob");
		run(all, (maps) -> all.keys().forEach((owner) -> {
			maps.names().put(owner, owner.toUpperCase(Locale.ROOT));
			maps.lines().put(new Line(owner, 300), "a");
			maps.lines().put(new Line(owner, -1), "c");
			maps.lines().put(new Line(owner, 2), "b");
		}));
	}

	private static void assertFails(ThrowingCallable call, String... message) {
		assertThatThrownBy(call).isInstanceOf(CommandFailedException.class).hasMessageContainingAll(message);
	}

	@Test
	void partitionIsAnOrderedStreamThatShowsTheCommandsOwnChanges() {
		fill();
		assertThat(call(ANN, (maps) -> {
			maps.lines().put(new Line("ann", 7), "new");
			maps.lines().remove(new Line("ann", 2));
			return maps.lines().partition("ann").map((entry) -> entry.getKey().number()).toList();
		})).isEqualTo("[-1, 7, 300]");
		assertThat(read("ann", (maps) -> maps.names().partition("ann").toList())).isEqualTo("[ann=ANN]");
	}

	@Test
	void rangesAndPagesWorkWithinAPartition() {
		fill();
		assertThat(read("ann", (maps) -> {
			EntryRange<Line, String> descending = maps.lines().startingWith("ann").descending();
			CursorPage<String> first = descending.page(null, 2);
			return List.of(maps.lines().range(new Line("ann", 0), new Line("ann", 300)).values().toList(),
					first.content(), descending.page(first.nextCursor(), 2).content());
		})).isEqualTo("[[b], [a, b], [c]]");
	}

	@Test
	void cursorOfAnotherPartitionRevealsNothing() {
		fill();
		for (List<String> owners : List.of(List.of("ann", "bob"), List.of("bob", "ann"))) {
			String cursor = read(owners.get(0),
					(maps) -> maps.lines().startingWith(owners.get(0)).page(null, 1).nextCursor());
			assertThat(read(owners.get(1),
					(maps) -> maps.lines().startingWith(owners.get(1)).page(cursor, 9, (key, value) -> key).content()))
				.doesNotContain(owners.get(0));
		}
	}

	@Test
	void keysAreDeclaredByParametersTheirComponentsAndCollections() {
		UUID id = new UUID(1, 2);
		this.scripts.setScript((maps) -> {
			maps.names().put("ann", "by a record");
			maps.names().put("bob", "by a component");
			maps.ids().put(id, List.of("by a collection"));
			return maps.ids().get(id);
		});
		assertThat(this.scripts.withArguments(new Line("ann", 1), new Leg("bob", ""), List.of(id)))
			.isEqualTo("[by a collection]");
		assertFails(() -> this.scripts.withArguments(new Line("ann", 1), new Leg("cy", "bob"), List.of()), "key 'bob'",
				"only 'ann' (String), 'cy' (String)");
	}

	@Test
	void callDeclaresOneToAThousandKeysThatAreNotNull() {
		List<String> keys = IntStream.rangeClosed(0, PartitionKey.MAX_KEYS).mapToObj(String::valueOf).toList();
		assertThat(call(new Run(keys.subList(1, keys.size())), (maps) -> "ran")).isEqualTo("ran");
		assertThatIllegalArgumentException().isThrownBy(() -> this.vr.execute(new Run(keys)))
			.withMessageContainingAll("'Run' has 1001 partition keys", "Split it");
		assertThatIllegalArgumentException().isThrownBy(() -> this.vr.execute(new Run(List.of())))
			.withMessageContainingAll("'keys' is empty", "Pass at least one");
		assertThatIllegalArgumentException().isThrownBy(() -> this.vr.execute(Run.in("ann", null)))
			.withMessageContaining("'keys' of 'Run' is or contains null");
		assertThatIllegalArgumentException().isThrownBy(() -> this.vr.execute(Run.in("x".repeat(1024))))
			.withMessageContaining("Use a shorter ID");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.scripts.withArguments(new Line(null, 1), new Leg("bob", ""), List.of()))
			.withMessageContaining("must not be null");
	}

	@Test
	void everyUseOfAnUndeclaredPartitionFailsTheWholeCommand() {
		Line line = new Line("bob", 1);
		List<Consumer<PartitionedMap<Line, String>>> uses = List.of((lines) -> lines.get(line),
				(lines) -> lines.containsKey(line), (lines) -> lines.put(line, ""),
				(lines) -> lines.put(line, "", Duration.ofDays(1)), (lines) -> lines.putIfAbsent(line, ""),
				(lines) -> lines.merge(line, "", String::concat), (lines) -> lines.remove(line),
				(lines) -> lines.partition("bob"), (lines) -> lines.startingWith("bob").page(null, 1),
				(lines) -> lines.range(line, new Line("bob", 2)).entries());
		assertThat(uses).allSatisfy((use) -> assertFails(() -> run(ANN, (maps) -> {
			maps.names().put("ann", "half done");
			use.accept(maps.lines());
		}), "bob", "map 'lines'", "'Run' declares only 'ann'", "@PartitionKey"));
		assertThat(read("ann", (maps) -> maps.names().get("ann"))).isEqualTo("null");
		assertFails(() -> read("ann", (maps) -> maps.names().get("bob")), "key 'bob'", "map 'names'", "@PartitionKey");
		assertFails(() -> call(new RunGlobal(), (maps) -> maps.names().get("bob")), "key 'bob'",
				"declares no partition");
	}

	@Test
	void keyOfAnotherTypeIsNamedAsTheCause() {
		UUID id = new UUID(1, 2);
		assertFails(() -> read(id.toString(), (maps) -> maps.ids().get(id)), "declares only '" + id + "' (String)");
		assertFails(() -> read("7", (maps) -> maps.lines().partition(7)), "map 'lines'", "java.lang.Integer",
				"java.lang.String");
		this.scripts.setScript((maps) -> maps.byText().get("a"));
		assertFails(() -> this.vr.query(new Scripts.ReadById(id)), "map 'lines'", "java.util.UUID", "java.lang.String");
	}

	@Test
	void scansAcrossPartitionsFailEvenIfAllAreDeclared() {
		List<Consumer<Maps>> scans = List.of((maps) -> maps.names().size(), (maps) -> maps.names().isEmpty(),
				(maps) -> maps.names().entries(), (maps) -> maps.names().range("ann", "bob").entries(),
				(maps) -> maps.names().startingWith("ann").keys(),
				(maps) -> maps.lines().range(new Line("ann", 1), null).entries());
		assertThat(scans).allSatisfy(
				(scan) -> assertFails(() -> run(BOTH, scan), "spans several partitions", "partition(key)", "queryAll"));
		assertFails(() -> run(BOTH, (maps) -> maps.names().clear()), "clear()", "'names'", "Remove the entries");
		this.scripts.setScript((maps) -> maps.names().size());
		assertFails(() -> this.vr.query(new ReadAll()), "size()", "queryAll");
	}

	@Test
	void callThatUsesBothKindsOfStateSaysSo() {
		assertFails(() -> call(ANN, (maps) -> maps.rates().get("EUR")), "'rates'", "'Run'", "@UsesGlobalState");
		assertFails(() -> run(ANN, (maps) -> maps.motto().set("new")), "'motto'", "@UsesGlobalState");
		assertFails(() -> read("ann", (maps) -> maps.rates().size()), "'rates'", "@UsesGlobalState");
		run(new RunGlobal(), (maps) -> maps.rates().put("EUR", "1"));
		for (Command<String> command : List.of(new RunBoth("ann"), new RunBothByHandler("ann"))) {
			run(command, (maps) -> maps.names().merge("ann", maps.rates().get("EUR"), String::concat));
			assertFails(() -> call(command, (maps) -> maps.names().get("bob")), "@PartitionKey");
		}
		assertThat(read("ann", (maps) -> maps.names().get("ann"))).isEqualTo("11");
	}

	@Test
	void readReachesOnlyTheGlobalState() {
		Maps maps = this.scripts.maps();
		assertThat(this.vr.read(() -> maps.motto().get())).isEmpty();
		assertThatIllegalStateException().isThrownBy(() -> this.vr.read(() -> maps.names().get("ann")))
			.withMessageContainingAll("key 'ann'", "VrOperations.read", "@ReplicatedQuery");
		assertThatIllegalStateException().isThrownBy(() -> this.vr.read(() -> maps.names().size()));
	}

	@Test
	void queryAllReadsEveryPartitionAndNothingElse() {
		fill();
		assertThat(readAll((maps) -> List.of(maps.names().size(), maps.lines().size(), maps.names().get("bob"),
				maps.lines().partition("ann").count())))
			.isEqualTo("[3, 9, BOB, 3]");
		assertThat(readAll((maps) -> maps.names().startingWith("an").keys().sorted().toList()))
			.isEqualTo("[ann, anna]");
		assertThat(readAll((maps) -> maps.names().range("anna", null).keys().sorted().toList()))
			.isEqualTo("[anna, bob]");
		assertThat(readAll((maps) -> maps.lines().range(new Line("ann", 3), new Line("bob", 2)).entries().count()))
			.isEqualTo("5");
		assertFails(() -> readAll((maps) -> maps.rates().size()), "'rates'", "queryAll", "another query");
		assertThatIllegalArgumentException().isThrownBy(() -> this.vr.queryAll(new Read(List.of("ann"))))
			.withMessageContainingAll("'Read' has partition keys", "query()");
	}

	@Test
	void commandWithPartitionKeysHasNoOpNumber() {
		assertFails(() -> call(ANN, (maps) -> maps.context().opNumber()), "no op-number", "id()");
		assertFails(() -> call(new RunBoth("ann"), (maps) -> maps.context().opNumber()), "no op-number");
		assertThat(call(new RunGlobal(), (maps) -> maps.context().opNumber() > 0)).isEqualTo("true");
		assertThat(call(ANN, (maps) -> maps.context().level())).isEqualTo("1");
		assertThat(call(ANN, (maps) -> maps.context().id())).isNotEqualTo(this.vr.execute(ANN));
	}

	@Test
	void indexIsReadWithinOnePartition() {
		fill();
		assertThat(read("ann",
				(maps) -> List.of(maps.byText().all().keys().map(Line::number).toList(),
						maps.byText().range("b", null).descending().values().toList(),
						maps.byText().range(null, "b").values().toList())))
			.isEqualTo("[[300, 2, -1], [c, b], [a]]");
		assertThat(call(BOTH, (maps) -> {
			maps.lines().put(new Line("bob", 2), "z");
			return Stream.of("ann", "bob")
				.map((owner) -> maps.byText().inPartition(owner).all().values().toList())
				.toList();
		})).isEqualTo("[[a, b, c], [a, c, z]]");
		assertThat(readAll((maps) -> maps.byText().inPartition("bob").get("z"))).isEqualTo("z");
		assertFails(() -> call(BOTH, (maps) -> maps.byText().get("a")), "'text'", "declares 2", "inPartition(key)");
		assertFails(() -> call(ANN, (maps) -> maps.byText().inPartition("bob").get("a")), "bob", "@PartitionKey");
	}

	@Test
	void indexIsUniqueWithinOnePartition() {
		fill();
		run(ANN, (maps) -> maps.lines().put(new Line("ann", 9), "d"));
		run(BOTH, (maps) -> maps.lines().put(new Line("bob", 9), "d"));
		assertThatThrownBy(() -> run(BOTH, (maps) -> maps.lines().put(new Line("bob", 10), "d")))
			.hasCauseInstanceOf(UniqueIndexViolationException.class);
	}

	@Test
	void expiryRemovesTheEntryFromItsIndexAndTellsListeners() {
		this.scripts.heard().clear();
		run(ANN, (maps) -> maps.lines().put(new Line("ann", 1), "a", Duration.ofHours(1)));
		this.clock.advance(Duration.ofHours(1));
		assertThat(readAll((maps) -> maps.lines().size())).isEqualTo("0");
		assertThat(read("ann", (maps) -> maps.byText().get("a"))).isEqualTo("null");
		assertThat(this.scripts.heard()).containsExactly("Line[owner=ann, number=1]=a",
				"Line[owner=ann, number=1]=null");
	}

	@Test
	void timerRunsOnceWithThePartitionsOfItsOwnCommand() {
		UUID timer = schedule(ANN, BOTH);
		this.scripts.setScript((maps) -> maps.names().merge("bob", "x", String::concat));
		this.clock.advance(Duration.ofDays(1));
		assertThat(read("bob", (maps) -> maps.names().get("bob"))).isEqualTo("x");
		assertThat(cancel(ANN, timer)).isFalse();
	}

	@Test
	void timerIsScheduledAndCanceledInItsFirstPartition() {
		assertFails(() -> schedule(Run.in("bob"), BOTH), "timer for 'Run' in the partition 'ann'", "@PartitionKey");
		assertFails(() -> schedule(new RunGlobal(), ANN), "partition 'ann'", "declares no partition");
		UUID timer = schedule(ANN, BOTH);
		assertFails(() -> cancel(Run.in("bob"), timer), "timer for 'Run' in the partition 'ann'", "@PartitionKey");
		assertFails(() -> cancel(new RunGlobal(), timer), "partition 'ann'");
		assertThat(cancel(Run.in("bob", "ann"), timer)).isTrue();
		assertThat(cancel(ANN, timer)).isFalse();
	}

	@Test
	void timerThatUsesTheGlobalStateBelongsToIt() {
		schedule(ANN, ANN);
		for (Command<String> command : List.of(new RunGlobal(), new RunBoth("ann"), new RunBothByHandler("ann"))) {
			assertFails(() -> schedule(ANN, command), "belongs to the global state", "@UsesGlobalState");
			UUID timer = schedule(new RunGlobal(), command);
			assertFails(() -> cancel(ANN, timer), "belongs to the global state", "@UsesGlobalState");
			assertThat(cancel(new RunBoth("bob"), timer)).isTrue();
		}
	}

	private UUID schedule(Command<String> by, Command<String> timer) {
		return UUID.fromString(
				call(by, (maps) -> maps.context().schedule(maps.context().time().plus(Duration.ofHours(1)), timer)));
	}

	private boolean cancel(Command<String> by, UUID timer) {
		return Boolean.parseBoolean(call(by, (maps) -> maps.context().cancel(timer)));
	}

	@Test
	void idempotencyKeyIsFoundWhateverTheOrderOfASet() {
		// These strings have the same hash code, so a HashSet retains their order
		assertThat(call(new RunOnce("k", new LinkedHashSet<>(List.of("Aa", "BB"))), (maps) -> "first"))
			.isEqualTo("first");
		assertThat(call(new RunOnce("k", new LinkedHashSet<>(List.of("BB", "Aa"))), (maps) -> "second"))
			.isEqualTo("first");
		this.clock.advance(Duration.ofDays(1));
		assertThat(call(new RunOnce("k", Set.of("Aa", "BB")), (maps) -> "third")).isEqualTo("third");
	}

	@Test
	void firstPartitionIsPartOfTheScopeOfAnIdempotencyKey() {
		String id = call(new RunOnce("k", Set.of("ann")), (maps) -> maps.context().id());
		assertThat(this.vr.execute(new RunOnce("k", Set.of("bob")))).isNotEqualTo(id);
		assertThat(this.vr.execute(new RunOnce("k", Set.of("ann")))).isEqualTo(id);
	}

}
