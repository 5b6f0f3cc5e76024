package dev.viewstamped.internal.feature.maintenance;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ValueType;
import dev.viewstamped.internal.map.MapStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the time to live of map entries.
 */
class ExpiryTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final MaintainedService service = new MaintainedService();

	private final ReplicatedMap<String, List<Integer>> map = this.service.deploy(ExpiryTests::declare);

	private static ReplicatedMap<String, List<Integer>> declare(ReplicatedState state) {
		return state.map("m", String.class, new ValueType<List<Integer>>() {
		});
	}

	@Test
	void queryJudgesByTheLastEntryAndSizeCountsUntilRemoval() {
		this.service.command(() -> this.map.put("a", List.of(1), MINUTE));
		this.service.advance(MINUTE);
		assertThat(this.service.query(() -> this.map.containsKey("a"))).isTrue();
		this.service.command(() -> {
			assertThat(this.map.get("a")).isNull();
			assertThat(this.map.containsKey("a")).isFalse();
			assertThat(this.map.values()).isEmpty();
		});
		assertThat(this.service.query(() -> Optional.ofNullable(this.map.get("a")))).isEmpty();
		assertThat(this.service.query(() -> this.map.keys().toList())).isEmpty();
		assertThat(this.service.query(this.map::size)).isOne();
		this.service.settle();
		assertThat(this.service.storedMaps()).containsExactly(MapStatus.MAP);
	}

	/** A round of batches waits for one command of each caller. */
	@ParameterizedTest
	@CsvSource({ "0, 2000", "1000000, 50" })
	void removalKeepsUpWithShortLivedEntries(long nanosPerEntry, int entriesPerRound) {
		this.service.nanosPerEntry = nanosPerEntry;
		for (int round = 0; round < 14; round++) {
			put("round " + round, entriesPerRound, Duration.ofSeconds(1));
			this.service.advance(Duration.ofSeconds(1));
			this.service.runBatch();
		}
		assertThat(this.service.query(this.map::size)).isLessThan(3 * entriesPerRound);
	}

	@Test
	void massExpiryTakesOneBatchInEachRoundBesidesWhatIsAdded() {
		this.service.nanosPerEntry = TimeUnit.MILLISECONDS.toNanos(1);
		put("first", 1, Duration.ofSeconds(1));
		this.service.advance(Duration.ofSeconds(1));
		this.service.runBatch();
		put("mass", 500, MINUTE);
		this.service.advance(MINUTE);
		for (int round = 0; round < 10; round++) {
			int added = (round < 5) ? 2 : 10;
			put("round " + round, added, MINUTE);
			long before = this.service.query(this.map::size);
			this.service.runBatch();
			assertThat(before - this.service.query(this.map::size)).isBetween(1L, (round < 5) ? 10L : 20L);
		}
	}

	private void put(String prefix, int entries, Duration timeToLive) {
		this.service.command(() -> IntStream.range(0, entries)
			.forEach((entry) -> this.map.put(prefix + "/" + entry, List.of(), timeToLive)));
	}

	@Test
	void putSetsTheTimeAgainAndOtherChangesRetainIt() {
		this.service.command(() -> Stream.of("put", "longer", "in place", "compute", "merge")
			.forEach((key) -> this.map.put(key, List.of(1), MINUTE)));
		this.service.command(() -> {
			this.map.put("put", List.of(1));
			this.map.put("longer", List.of(1), Duration.ofDays(365_000));
			Objects.requireNonNull(this.map.get("in place")).add(2);
			this.map.compute("compute", (key, value) -> List.of(2));
			this.map.merge("merge", List.of(2), (old, added) -> added);
		});
		this.service.advance(MINUTE);
		this.service.settle();
		assertThat(this.service.query(() -> this.map.keys().toList())).containsExactly("longer", "put");
	}

	@Test
	void movedEntryKeepsItsExpiryTime() {
		ReplicatedMap<String, List<Integer>> expiring = this.service
			.deploy((state) -> declare(state).expireAfter(MINUTE));
		this.service.command(() -> {
			expiring.put("a", List.of(1), MINUTE.multipliedBy(2));
			expiring.putUntil("b", List.of(2), null);
		});
		Instant expiry = this.service.query(() -> Objects.requireNonNull(expiring.expiresAt("a")));
		this.service.advance(MINUTE);
		this.service.command(() -> {
			for (String key : List.of("a", "b")) {
				expiring.putUntil("moved " + key, Objects.requireNonNull(expiring.get(key)), expiring.expiresAt(key));
				expiring.remove(key);
			}
			assertThat(Stream.of("a", "moved a", "moved b").map(expiring::expiresAt)).containsExactly(null, expiry,
					null);
		});
		assertThat(this.service.query(() -> Optional.ofNullable(expiring.expiresAt("moved a")))).contains(expiry);
		this.service.advance(MINUTE);
		this.service.command(() -> assertThat(expiring.expiresAt("moved a")).isNull());
		assertThat(this.service.query(() -> expiring.keys().toList())).containsExactly("moved b");
	}

	@Test
	void expiryTimeThatHasPassedRemovesTheEntry() {
		this.service.command(() -> {
			this.map.put("past", List.of(1));
			this.map.putUntil("past", List.of(2), Instant.MIN);
			this.map.putUntil("future", List.of(3), Instant.MAX);
			assertThat(this.map.keys()).containsExactly("future");
			assertThat(this.map.expiresAt("future")).isNull();
		});
	}

	@Test
	void defaultAppliesToEveryNewEntry() {
		ReplicatedMap<String, List<Integer>> expiring = this.service
			.deploy((state) -> declare(state).expireAfter(MINUTE));
		this.service.command(() -> expiring.put("revived", List.of(0)));
		this.service.advance(MINUTE);
		this.service.command(() -> {
			expiring.put("put", List.of(1));
			expiring.putIfAbsent("absent", List.of(1));
			assertThat(expiring.merge("revived", List.of(1), (old, added) -> old)).containsExactly(1);
			expiring.put("own", List.of(1), MINUTE.multipliedBy(2));
		});
		this.service.settle();
		assertThat(this.service.query(expiring::size)).isEqualTo(4);
		this.service.advance(MINUTE);
		this.service.settle();
		assertThat(this.service.query(() -> expiring.keys().toList())).containsExactly("own");
	}

	@Test
	void listenersSeeEachRemovalOnceAndBatchesAreBounded() {
		this.service.command(() -> IntStream.range(0, 100).forEach((i) -> this.map.put("k" + i, List.of(i), MINUTE)));
		List<String> changed = new ArrayList<>();
		this.service.replica()
			.service()
			.changes()
			.watch("m", (key) -> changed.add(new String(key, StandardCharsets.UTF_8)));
		assertThat(this.service.settle()).isZero();
		this.service.advance(MINUTE);
		assertThat(this.service.settle()).isGreaterThan(1);
		assertThat(changed).hasSize(100).doesNotHaveDuplicates();
	}

}
