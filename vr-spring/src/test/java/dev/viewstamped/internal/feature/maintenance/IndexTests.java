package dev.viewstamped.internal.feature.maintenance;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.EntryRange;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ValueType;
import dev.viewstamped.internal.map.MapStatus;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ReplicatedIndex}, including its build and rolling releases.
 */
class IndexTests {

	private final MaintainedService service = new MaintainedService();

	@Test
	void indexEqualsScanOrRefusesThroughRandomReleases() {
		Random random = new Random(1);
		this.service.nanosPerEntry = TimeUnit.MILLISECONDS.toNanos(1);
		int compared = 0;
		int refused = 0;
		for (int release = 0; release < 25; release++) {
			boolean declared = random.nextInt(3) > 0;
			Tagged tagged = this.service.deploy((state) -> new Tagged(state, declared));
			for (int step = 0; step < 40; step++) {
				if (random.nextInt(3) == 0) {
					this.service.runBatch();
				}
				this.service.advance(Duration.ofSeconds(1));
				this.service.command(() -> {
					for (int i = random.nextInt(8); i > 0; i--) {
						tagged.change(random);
						tagged.compare(random);
					}
				});
				boolean complete = this.service.query(() -> tagged.compare(random));
				compared += complete ? 1 : 0;
				refused += (declared && !complete) ? 1 : 0;
			}
		}
		assertThat(compared).isGreaterThan(100);
		assertThat(refused).isGreaterThan(10);
	}

	@Test
	void indexThatNoReleaseMaintainsIsRemoved() {
		Tagged indexed = this.service.deploy((state) -> new Tagged(state, true));
		this.service.command(() -> indexed.map.put(1, new ArrayList<>(List.of("a"))));
		Tagged plain = this.service.deploy((state) -> new Tagged(state, false));
		this.service.settle();
		assertThat(this.service.storedMaps()).contains("vr.index.m/tags");
		this.service.command(() -> plain.map.put(2, new ArrayList<>()));
		this.service.settle();
		assertThat(this.service.storedMaps()).containsExactly("m", MapStatus.MAP);
	}

	@Test
	void indexKeysAreRemovedWithoutComputingThemAgain() {
		AtomicInteger counter = new AtomicInteger();
		ReplicatedMap<String, String> map = this.service.deploy((state) -> {
			ReplicatedMap<String, String> created = state.map("m", String.class, String.class);
			created.index("unstable", Integer.class, (value) -> counter.incrementAndGet());
			return created;
		});
		this.service.command(() -> map.put("a", "1"));
		this.service.command(() -> map.put("a", "2"));
		this.service.command(() -> map.remove("a"));
		assertThat(this.service.storedMaps()).containsExactly(MapStatus.MAP);
	}

	@Test
	void uniquenessIsCheckedWhenTheCommandEnds() {
		Seats seats = this.service.deploy((state) -> new Seats(state, true));
		this.service.command(() -> seats.put("ann", "1A", "bob", "1B"));
		this.service.command(() -> seats.put("ann", "1B", "bob", "1A"));
		assertViolates(() -> seats.put("eve", "1A"), "'bob' and 'eve'");
		assertViolates(() -> seats.put("eve", "2A", "joe", "2A"), "'joe' and 'eve'");
		assertThat(this.service.query(() -> seats.map.keys().toList())).containsExactly("ann", "bob");
		this.service.command(() -> seats.put("eve", "1", "joe", "1AA"));
	}

	@Test
	void expiredEntryLosesItsUniqueValue() {
		Seats seats = this.service.deploy((state) -> new Seats(state, true));
		this.service.command(() -> seats.map.put("ann", "1A", Duration.ofMinutes(1)));
		this.service.advance(Duration.ofMinutes(1));
		this.service.command(() -> seats.put("bob", "1A"));
		assertViolates(() -> seats.put("ann", "1A"), "'bob' and 'ann'");
		assertThat(this.service.query(() -> seats.index().equalTo("1A").keys().toList())).containsExactly("bob");
		this.service.settle();
		assertThat(this.service.query(() -> seats.index().equalTo("1A").keys().toList())).containsExactly("bob");
	}

	@Test
	void duplicateStopsTheBuildUntilItIsRemoved() {
		Seats old = this.service.deploy((state) -> new Seats(state, false));
		this.service.command(() -> old.put("ann", "1A", "bob", "1B", "eve", "1A", "joe", "1C"));
		Seats seats = this.service.deploy((state) -> new Seats(state, true));
		assertRefused(() -> seats.put("tom", "2A"), CommandRejectedException.Reason.INDEX_INCOMPLETE);
		this.service.settle();
		assertThat(Objects.requireNonNull(this.service.status("m").indexes().get("vr.unique.m/seat")).failure())
			.contains("'ann' and 'eve'");
		assertRefused(() -> seats.put("tom", "2A"), CommandRejectedException.Reason.INDEX_INCOMPLETE);
		assertRefused(() -> seats.put("eve", "2A"), CommandRejectedException.Reason.INDEX_INCOMPLETE);
		assertRefused(() -> seats.index().get("1B"), CommandRejectedException.Reason.INDEX_INCOMPLETE);
		this.service.command(() -> seats.put("eve", "1A paid", "bob", "1B paid"));
		this.service.advance(Duration.ofSeconds(2));
		this.service.settle();
		assertThat(this.service.query(seats.index()::isComplete)).isFalse();
		this.service.command(() -> seats.map.remove("ann"));
		this.service.advance(Duration.ofSeconds(2));
		this.service.settle();
		assertThat(this.service.query(() -> seats.index().all().keys().toList())).containsExactly("eve", "bob", "joe");
	}

	@Test
	void staleEntriesAreNoDuplicatesInTheNextBuild() {
		Seats first = this.service.deploy((state) -> new Seats(state, true));
		this.service.command(() -> first.put("ann", "1A", "bob", "1B"));
		Seats old = this.service.deploy((state) -> new Seats(state, false));
		this.service.command(() -> old.put("ann", "1B", "bob", "1A"));
		Seats seats = this.service.deploy((state) -> new Seats(state, true));
		this.service.settle();
		assertThat(this.service.query(() -> seats.index().all().keys().toList())).containsExactly("bob", "ann");
	}

	@Test
	void fullQuotaIsReportedUntilTheBuildContinues() {
		Seats old = this.service.deploy((state) -> new Seats(state, false));
		this.service.command(() -> IntStream.range(0, 40).forEach((i) -> old.put("guest" + i, i + "A")));
		Seats seats = this.service.deploy((state) -> new Seats(state, true));
		this.service.replica().quotaBytes = 1;
		this.service.settle();
		assertThat(this.service.status("m").indexes().values()).singleElement()
			.satisfies((status) -> assertThat(status.failure()).contains("state is full"));
		this.service.replica().quotaBytes = Long.MAX_VALUE;
		this.service.advance(Duration.ofSeconds(2));
		this.service.settle();
		assertThat(this.service.query(seats.index()::isComplete)).isTrue();
	}

	@Test
	void batchThatKeepsFailingIsRetriedLessOften() {
		Seats old = this.service.deploy((state) -> new Seats(state, false));
		this.service.command(() -> old.put("ann", "1A"));
		AtomicInteger attempts = new AtomicInteger();
		this.service.deploy((state) -> new Seats(state, false).map.index("broken", String.class, (value) -> {
			attempts.incrementAndGet();
			throw new NoClassDefFoundError();
		}));
		for (int second = 0; second < 60; second++) {
			this.service.settle();
			this.service.advance(Duration.ofSeconds(1));
		}
		assertThat(attempts).hasValue(6);
	}

	@Test
	void decimalsAreIndexedByValueWhateverTheirScale() {
		ReplicatedMap<Integer, BigDecimal> map = this.service
			.deploy((state) -> state.map("m", Integer.class, BigDecimal.class));
		this.service.command(() -> Map.of(1, "10.00", 2, "10", 3, "20", 4, "0.0")
			.forEach((key, price) -> map.put(key, new BigDecimal(price))));
		ReplicatedIndex<BigDecimal, Integer, BigDecimal> index = this.service.deploy(
				(state) -> state.map("m", Integer.class, BigDecimal.class).index("price", BigDecimal.class, (p) -> p));
		this.service.settle();
		assertThat(this.service.query(() -> index.equalTo(BigDecimal.TEN).keys().toList())).containsExactly(1, 2);
		assertThat(this.service.query(() -> index.equalTo(BigDecimal.ZERO).keys().toList())).containsExactly(4);
		assertThat(
				this.service.query(() -> index.range(new BigDecimal("10.0"), new BigDecimal("20.0")).keys().toList()))
			.containsExactly(1, 2);
	}

	@Test
	void negativeZeroComesBeforeZeroAndNanComesLast() {
		List<Double> ordered = List.of(-Double.MIN_VALUE, -0.0, 0.0, Double.POSITIVE_INFINITY, Double.NaN);
		ReplicatedMap<Double, Double> map = this.service.deploy((state) -> state.map("m", Double.class, Double.class));
		this.service.command(() -> ordered.forEach((number) -> map.put(number, number)));
		assertThat(this.service.query(() -> map.keys().toList())).isEqualTo(ordered);
		ReplicatedIndex<Double, Double, Double> index = this.service.deploy(
				(state) -> state.map("m", Double.class, Double.class).uniqueIndex("number", Double.class, (n) -> n));
		this.service.settle();
		assertThat(this.service.query(() -> index.all().values().toList())).isEqualTo(ordered);
		assertThat(this.service.query(() -> index.range(0.0, null).values().toList())).isEqualTo(ordered.subList(2, 5));
		assertThat(this.service.query(() -> index.equalTo(0.0).values().toList())).isEqualTo(List.of(0.0));
		assertThat(this.service.query(() -> index.get(Double.longBitsToDouble(-1)))).isNaN();
	}

	@Test
	void indexedValuesCountTowardsABatchOfExpiredEntries() {
		Tagged tagged = this.service.deploy((state) -> new Tagged(state, true));
		List<String> tags = IntStream.range(0, 100).mapToObj((i) -> i + "x".repeat(1000)).toList();
		this.service.command(() -> IntStream.range(0, 6)
			.forEach((key) -> tagged.map.put(key, new ArrayList<>(tags), Duration.ofSeconds(1))));
		this.service.advance(Duration.ofSeconds(2));
		assertThat(this.service.settle()).isEqualTo(3);
	}

	private void assertViolates(Runnable command, String keys) {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.service.command(command))
			.withMessageContaining(keys)
			.extracting(CommandFailedException::getCode)
			.isEqualTo("unique-index-violation");
	}

	private void assertRefused(Runnable command, CommandRejectedException.Reason reason) {
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> this.service.command(command))
			.matches(CommandRejectedException::isRetryable)
			.extracting(CommandRejectedException::getReason)
			.isEqualTo(reason);
	}

	private static final class Seats {

		private final ReplicatedMap<String, String> map;

		private final @Nullable ReplicatedIndex<String, String, String> index;

		Seats(ReplicatedState state, boolean indexed) {
			this.map = state.map("m", String.class, String.class);
			this.index = indexed ? this.map.uniqueIndex("seat", String.class, (value) -> value.split(" ")[0]) : null;
		}

		ReplicatedIndex<String, String, String> index() {
			return Objects.requireNonNull(this.index);
		}

		void put(String... keysAndValues) {
			for (int i = 0; i < keysAndValues.length; i += 2) {
				this.map.put(keysAndValues[i], keysAndValues[i + 1]);
			}
		}

	}

	/**
	 * A map of mutable lists of tags.
	 */
	private static final class Tagged {

		private static final List<String> TAGS = List.of("", "a", "ab", "b");

		private final ReplicatedMap<Integer, List<String>> map;

		private final @Nullable ReplicatedIndex<String, Integer, List<String>> index;

		Tagged(ReplicatedState state, boolean indexed) {
			this.map = state.map("m", Integer.class, new ValueType<List<String>>() {
			});
			this.index = indexed ? this.map.multiIndex("tags", String.class, (tags) -> tags) : null;
		}

		void change(Random random) {
			int key = random.nextInt(60);
			String tag = TAGS.get(random.nextInt(TAGS.size()));
			switch (random.nextInt(5)) {
				case 0 -> this.map.remove(key);
				case 1 -> this.map.put(key, new ArrayList<>(List.of(tag)));
				case 2 ->
					this.map.put(key, new ArrayList<>(List.of(tag, tag)), Duration.ofSeconds(1 + random.nextInt(9)));
				case 3 -> this.map.getOrDefault(key, new ArrayList<>()).add(tag);
				default -> this.map.getOrDefault(key, new ArrayList<>()).remove(tag);
			}
		}

		/**
		 * Compare the index with a scan.
		 * @return whether the index was complete
		 */
		boolean compare(Random random) {
			if (this.index == null) {
				return false;
			}
			String tag = TAGS.get(random.nextInt(TAGS.size()));
			EntryRange<Integer, List<String>> range = this.index.equalTo(tag);
			if (!this.index.isComplete()) {
				assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(range::keys);
				return false;
			}
			List<Integer> found = range.keys().toList();
			List<List<String>> paged = MapApiTests.pages(range.descending(), 3);
			Collections.reverse(paged);
			assertThat(found).isEqualTo(this.map.entries()
				.filter((entry) -> entry.getValue().contains(tag))
				.map(Map.Entry::getKey)
				.toList());
			assertThat(paged).isEqualTo(found.stream().map(this.map::get).toList());
			assertThat(this.index.startingWith("a").keys().toList())
				.isEqualTo(this.index.range("a", "b").keys().toList());
			return true;
		}

	}

}
