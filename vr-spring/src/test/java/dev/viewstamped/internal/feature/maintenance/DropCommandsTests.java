package dev.viewstamped.internal.feature.maintenance;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.maintenance.DropCommands.DropIndex;
import dev.viewstamped.internal.feature.maintenance.DropCommands.DropMap;
import dev.viewstamped.internal.feature.maintenance.DropCommands.DropOutcome;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.MapIndex;
import dev.viewstamped.internal.map.MapStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DropCommands}.
 */
class DropCommandsTests {

	private final MaintainedService service = new MaintainedService();

	private Release fill() {
		Release release = this.service.deploy(Release::declare);
		this.service.command(
				() -> IntStream.range(0, 6).forEach((key) -> release.map().put(key, "v" + key, Duration.ofHours(1))));
		return release;
	}

	private DropOutcome dropBatch(String map) {
		return this.service.operations().execute(new DropMap(map, 4));
	}

	private DropOutcome dropIndex(String... declaredBySender) {
		return this.service.operations().execute(new DropIndex("m", "value", List.of(declaredBySender)));
	}

	@Test
	void mapIsDroppedInBatchesWithAllThatBelongsToIt() {
		fill();
		this.service.deploy((state) -> "");
		assertThat(Stream.generate(() -> dropBatch("m")).limit(6)).containsExactly(DropOutcome.UNFINISHED,
				DropOutcome.UNFINISHED, DropOutcome.UNFINISHED, DropOutcome.UNFINISHED, DropOutcome.DROPPED,
				DropOutcome.NOT_FOUND);
		assertThat(this.service.storedMaps()).isEmpty();
	}

	/** The command holds each value that it removes. */
	@Test
	void batchEndsEarlyIfTheValuesAreLarge() {
		ReplicatedMap<Integer, String> large = this.service
			.deploy((state) -> state.map("large", Integer.class, String.class));
		this.service.command(() -> IntStream.range(0, 3).forEach((key) -> large.put(key, "v".repeat(200_000))));
		this.service.deploy((state) -> "");
		assertThat(dropBatch("large")).isEqualTo(DropOutcome.UNFINISHED);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5 })
	void releaseThatReturnsAfterAnyBatchFindsAValidMap(int batches) {
		fill();
		this.service.deploy((state) -> "");
		IntStream.range(0, batches).forEach((batch) -> dropBatch("m"));
		Release release = this.service.deploy(Release::declare);
		assertThat(this.service.query(release.index()::isComplete)).isEqualTo(batches == 5);
		assertThat(dropBatch("m")).isEqualTo(DropOutcome.DECLARED);
		this.service.settle();
		this.service.command(() -> release.map().put(9, "v0"));
		assertThat(this.service.query(() -> release.index().all().keys().toList()))
			.isEqualTo((batches == 1) ? List.of(9, 4, 5) : List.of(9));
		this.service.advance(Duration.ofHours(2));
		this.service.settle();
		assertThat(this.service.query(release.map()::size)).isOne();
		assertThat(this.service.storedMaps()).doesNotContain(ExpiryTimes.treeName("m"));
	}

	@Test
	void treesOfTheLibraryAreNotDropped() {
		fill();
		this.service.deploy((state) -> "");
		assertThat(this.service.storedMaps()).filteredOn((name) -> !name.equals("m"))
			.hasSize(3)
			.allMatch((name) -> dropBatch(name) == DropOutcome.DECLARED);
	}

	@Test
	void indexIsDroppedOnlyIfNeitherSenderNorPrimaryDeclaresIt() {
		String tree = ((MapIndex<?, ?, ?>) fill().index()).treeName();
		assertThat(dropIndex()).isEqualTo(DropOutcome.DECLARED);
		this.service.deploy((state) -> state.map("m", Integer.class, String.class));
		assertThat(dropIndex(tree)).isEqualTo(DropOutcome.DECLARED);
		this.service.settle();
		assertThat(this.service.storedMaps()).contains(tree);
		assertThat(dropIndex()).isEqualTo(DropOutcome.DROPPED);
		this.service.settle();
		assertThat(this.service.storedMaps()).containsExactly("m", ExpiryTimes.treeName("m"), MapStatus.MAP);
		assertThat(dropIndex()).isEqualTo(DropOutcome.NOT_FOUND);
	}

	@Test
	void declaredIndexWithTheSameNameIsKept() {
		fill();
		this.service.deploy(
				(state) -> state.map("m", Integer.class, String.class).index("value", String.class, String::valueOf));
		this.service.settle();
		assertThat(dropIndex()).isEqualTo(DropOutcome.DROPPED);
		this.service.settle();
		assertThat(this.service.status("m").indexes().keySet()).singleElement()
			.matches((tree) -> !MapIndex.isUnique(tree));
	}

	private record Release(ReplicatedMap<Integer, String> map, ReplicatedIndex<String, Integer, String> index) {

		static Release declare(ReplicatedState state) {
			ReplicatedMap<Integer, String> map = state.map("m", Integer.class, String.class);
			return new Release(map, map.uniqueIndex("value", String.class, (value) -> value));
		}

	}

}
