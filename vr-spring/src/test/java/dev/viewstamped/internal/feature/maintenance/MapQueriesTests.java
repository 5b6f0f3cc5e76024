package dev.viewstamped.internal.feature.maintenance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.maintenance.Inventory.MapSummary;
import dev.viewstamped.internal.feature.maintenance.MapQueries.ListEntries;
import dev.viewstamped.internal.feature.maintenance.MapQueries.ListedEntry;
import dev.viewstamped.internal.feature.maintenance.MapQueries.TakeInventory;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.support.Listing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link MapQueries}. The group of {@link ServiceReplica} has agreed on level
 * 3.
 */
@SuppressWarnings("NullAway")
class MapQueriesTests {

	private final MaintainedService service = new MaintainedService();

	private static ReplicatedMap<String, String> declare(ReplicatedState state) {
		return state.map("m", String.class, String.class);
	}

	private void fill(int entries, String value) {
		ReplicatedMap<String, String> map = this.service.deploy(MapQueriesTests::declare);
		this.service.command(
				() -> IntStream.range(0, entries).forEach((key) -> map.put("é%" + key, value, Duration.ofHours(1))));
	}

	private Inventory inventory() {
		return this.service.replica().query(new TakeInventory());
	}

	private Listing<ListedEntry> list(String map, String from, boolean values) {
		return this.service.replica().query(new ListEntries(map, from, 1000, values, null));
	}

	@Test
	void sizesAddUpToTheSizeOfTheState() {
		fill(64, "v");
		this.service.deploy((state) -> declare(state).index("a", String.class, (value) -> value));
		this.service.settle();
		this.service.deploy((state) -> "");
		assertThat(inventory().maps().stream().mapToLong(MapSummary::totalBytes).sum())
			.isEqualTo(this.service.replica().service().quota(Long.MAX_VALUE).used().totalBytes());
		assertThat(inventory().undeclaredMaps()).singleElement().satisfies((map) -> {
			assertThat(map.expiringEntries()).isEqualTo(map.entries()).isEqualTo(64);
			assertThat(map.indexBytes()).isPositive();
		});
	}

	@Test
	void indexProgressesThroughItsPhases() {
		fill(64, "v");
		this.service.deploy((state) -> declare(state).index("a", String.class, (value) -> value));
		List<String> steps = new ArrayList<>();
		do {
			inventory().indexes().forEach((index) -> steps.add(index.phase() + " " + index.progress()));
		}
		while (this.service.runBatch());
		assertThat(steps).containsExactly("STALE 0.0", "BUILDING 0.0", "BUILDING 0.25", "BUILDING 0.75",
				"COMPLETE 1.0");
	}

	@Test
	void migrationsTellWhatTheyWaitFor() {
		fill(64, "v");
		this.service.deploy((state) -> declare(state).migrate("a", 1, (key, value) -> value)
			.migrate("b", 2, (key, value) -> value)
			.migrate("c", 4, (key, value) -> value));
		this.service.runBatch();
		assertThat(migrations()).containsExactly("a RUNNING 0.25 null", "b WAITING 0.0 migration 'a' of 'm'",
				"c WAITING 0.0 level 4");
		while (this.service.status("m").migrations().size() < 2) {
			this.service.runBatch();
		}
		this.service.deploy(MapQueriesTests::declare);
		assertThat(migrations()).containsExactly("a COMPLETED 1.0 null", "b WAITING 0.25 a release that declares it");
		assertThat(inventory().declaredMigrations()).isEmpty();
	}

	private Stream<String> migrations() {
		return inventory().migrations()
			.stream()
			.map((each) -> "%s %s %s %s".formatted(each.name(), each.state(), each.progress(), each.waitingFor()));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void pageIsBoundedInBytes(boolean values) {
		fill(5, "x".repeat(100_000));
		Listing<ListedEntry> first = list("m", null, values);
		assertThat(first.items()).hasSize(3);
		Listing<ListedEntry> second = list("m", first.next(), values);
		assertThat(second.items()).hasSize(2).allMatch((entry) -> (entry.value() != null) == values);
		assertThat(second.next()).isNull();
	}

	@Test
	void keyOfAnotherTypeIsListedInItsRawForm() {
		fill(1, "v");
		this.service.deploy((state) -> state.map("m", UUID.class, String.class));
		assertThat(list("m", null, true).items()).extracting(ListedEntry::rawKey).containsExactly("%C3%A9%250");
	}

	@Test
	void lookupWithAnotherKeyTypeIsRejected() {
		fill(1, "v");
		this.service.deploy((state) -> state.map("m", UUID.class, String.class));
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> this.service.replica().query(new ListEntries("m", null, 1, true, new byte[16])))
			.withMessageContaining("stored as String");
	}

	@Test
	void lookupOfAKeyOfAnotherGroupIsRejected() {
		this.service.deploy((state) -> state.partitionedMap("m", String.class, String.class));
		ListEntries lookup = new ListEntries("m", null, 1, true, KeyCodec.partitioned(String.class).encode("a"));
		assertThat(this.service.replica().query(lookup).items()).isEmpty();
		this.service.command(() -> this.service.replica()
			.maps()
			.handlers()
			.forWriting("m")
			.trees()
			.tree(Ownership.SLOTS)
			.change(KeyRange.MIN_KEY, null, new byte[0]));
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> this.service.replica().query(lookup))
			.withMessageContaining("/actuator/vr/groups/m/");
		this.service.deploy(MapQueriesTests::declare);
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> this.service.replica().query(lookup))
			.withMessageContaining("group 0");
	}

	@Test
	void treesOfTheLibraryAreNotListed() {
		fill(1, "v");
		assertThat(list(ExpiryTimes.treeName("m"), null, true)).isNull();
	}

}
