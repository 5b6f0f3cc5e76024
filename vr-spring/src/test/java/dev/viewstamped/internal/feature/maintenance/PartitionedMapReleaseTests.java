package dev.viewstamped.internal.feature.maintenance;

import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.Scope;
import dev.viewstamped.internal.map.key.Partition;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for partitioned maps across releases, and for the jobs that maintain them.
 */
@SuppressWarnings("NullAway")
class PartitionedMapReleaseTests {

	private static final List<String> KEYS = IntStream.range(0, 40).mapToObj((number) -> "key-" + number).toList();

	private final MaintainedService service = new MaintainedService();

	private static PartitionedMap<String, String> partitioned(ReplicatedState state) {
		return state.partitionedMap("m", String.class, String.class);
	}

	private static ReplicatedMap<String, String> ordinary(ReplicatedState state) {
		return state.map("m", String.class, String.class);
	}

	private PartitionedMap<String, String> fill() {
		PartitionedMap<String, String> map = this.service.deploy(PartitionedMapReleaseTests::partitioned);
		this.service.command(KEYS, () -> KEYS.forEach((key) -> map.put(key, "v")));
		return map;
	}

	private <T> T queryAll(Supplier<T> query) {
		BitSet slots = new BitSet();
		slots.set(0, Partition.SLOTS);
		return this.service.query(Scope.ofSlots(slots, false), query);
	}

	@Test
	void mapWithEntriesDoesNotBecomePartitioned() {
		ReplicatedMap<String, String> before = this.service.deploy(PartitionedMapReleaseTests::ordinary);
		this.service.command(() -> before.put("key-0", "v"));
		PartitionedMap<String, String> map = this.service.deploy(PartitionedMapReleaseTests::partitioned);
		List<ThrowingCallable> uses = List.of(() -> this.service.command(KEYS, () -> map.put("key-1", "v")),
				() -> this.service.command(KEYS, () -> map.get("key-0")), () -> queryAll(map::size),
				() -> queryAll(map::entries));
		assertThat(uses).allSatisfy((use) -> assertThatThrownBy(use)
			.hasMessageContainingAll("'m' is declared with partitionedMap()", "new name", "@UsesGlobalState"));
		ReplicatedMap<String, String> restored = this.service.deploy(PartitionedMapReleaseTests::ordinary);
		assertThat(this.service.query(() -> restored.keys().toList())).containsExactly("key-0");
	}

	@Test
	void partitionedMapWithEntriesDoesNotBecomeGlobal() {
		fill();
		ReplicatedMap<String, String> map = this.service.deploy(PartitionedMapReleaseTests::ordinary);
		assertThatThrownBy(() -> this.service.command(() -> map.put("key-0", "v")))
			.hasMessageContaining("stored by partitionedMap()");
		assertThatThrownBy(() -> this.service.query(map::size)).hasMessageContaining("stored by partitionedMap()");
	}

	@Test
	void jobsLeaveAMapAloneThatIsDeclaredInTheOtherForm() {
		fill();
		this.service.deploy((state) -> ordinary(state).migrate("a", 1, (key, value) -> key));
		this.service.settle();
		assertThat(this.service.replica().maps().keyWatch().problem()).contains("stored by partitionedMap()");
		PartitionedMap<String, String> map = this.service.deploy(PartitionedMapReleaseTests::partitioned);
		assertThat(queryAll(() -> map.values().toList())).containsOnly("v");
	}

	@Test
	void emptyMapCanChangeItsFormInBothDirections() {
		PartitionedMap<String, String> first = fill();
		this.service.command(KEYS, () -> KEYS.forEach(first::remove));
		ReplicatedMap<String, String> second = this.service.deploy(PartitionedMapReleaseTests::ordinary);
		this.service.command(() -> second.put("a", "v"));
		this.service.command(() -> second.remove("a"));
		assertThat(this.service.storedMaps()).containsExactly(MapStatus.MAP);
		assertThat(queryAll(fill()::size)).isEqualTo(KEYS.size());
	}

	@Test
	void droppedMapLeavesNothing() {
		fill();
		this.service.deploy((state) -> "");
		assertThat(this.service.operations().execute(new DropCommands.DropMap("m", 100)))
			.isEqualTo(DropCommands.DropOutcome.DROPPED);
		assertThat(this.service.storedMaps()).isEmpty();
	}

	@Test
	void uniqueIndexIsBuiltForEachPartition() {
		fill();
		ReplicatedIndex<String, String, String> index = this.service
			.deploy((state) -> partitioned(state).uniqueIndex("value", String.class, (value) -> value));
		assertThat(queryAll(() -> index.inPartition("key-7").isComplete())).isFalse();
		this.service.settle();
		assertThat(queryAll(() -> index.inPartition("key-7").equalTo("v").keys().toList())).containsExactly("key-7");
	}

	@Test
	void indexOfAGlobalMapHasNoPartitions() {
		ReplicatedIndex<String, String, String> index = this.service
			.deploy((state) -> ordinary(state).index("value", String.class, (value) -> value));
		assertThatIllegalStateException().isThrownBy(() -> index.inPartition("ann"))
			.withMessageContaining("Remove the call");
	}

	@Test
	void migrationUsesOnlyThePartitionOfItsEntry() {
		fill();
		PartitionedMap<String, String> copies = this.service.deploy((state) -> {
			PartitionedMap<String, String> target = state.partitionedMap("copies", String.class, String.class);
			partitioned(state).migrate("a", 1, (key, value) -> target.merge(key, value, String::concat))
				.migrate("b", 2, (key, value) -> target.get("other"));
			return target;
		});
		this.service.settle();
		assertThat(queryAll(() -> copies.values().toList())).hasSameSizeAs(KEYS).containsOnly("v");
		assertThat(this.service.status("m").migrations().get("b").failure()).contains("key 'other'", "'copies'");
	}

	@Test
	void partOfQueryAllSeesOnlyItsSlots() {
		PartitionedMap<String, String> map = fill();
		List<String> some = KEYS.subList(0, 15);
		BitSet slots = new BitSet();
		some.forEach((key) -> slots.set(Partition.of(key).slot()));
		Scope part = Scope.ofSlots(slots, false);
		assertThat(this.service.query(part, () -> map.keys().toList())).hasSameElementsAs(some);
		assertThat(this.service.query(part, map::size)).isEqualTo(some.size());
		assertThat(this.service.query(part, () -> KEYS.stream().filter(map::containsKey).toList())).isEqualTo(some);
		assertThat(this.service.query(part, () -> map.partition("key-39").count())).isZero();
	}

}
