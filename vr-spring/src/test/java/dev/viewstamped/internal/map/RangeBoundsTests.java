package dev.viewstamped.internal.map;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.CursorPage;
import dev.viewstamped.EntryRange;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests the bounds of ranges that have decimals or {@code null} components.
 */
class RangeBoundsTests {

	private static final List<BigDecimal> PRICES = Stream.of("-1.0", "0", "0.00", "1E+1", "10", "10.00", "10.5")
		.map(BigDecimal::new)
		.toList();

	private static final Instant NOW = Instant.ofEpochSecond(1000);

	private final ReplicatedMaps maps = new ReplicatedMaps(new PayloadMapper());

	private final StateMaps state = new StateMaps();

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void decimalBoundComparesByNumber(boolean partitioned) {
		assertRanges(map(BigDecimal.class, partitioned), PRICES, Comparator.naturalOrder());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void componentsAfterADecimalCountWhateverItsScale(boolean partitioned) {
		List<Lot> lots = new ArrayList<>();
		for (String shop : List.of("a", "b")) {
			PRICES.subList(3, 7)
				.forEach((price) -> Stream.of("1", "1.0", "2")
					.forEach((weight) -> lots.add(new Lot(shop, new Offer(price, new BigDecimal(weight))))));
		}
		assertRanges(map(Lot.class, partitioned), lots,
				Comparator.comparing(Lot::shop)
					.thenComparing((lot) -> lot.offer().price())
					.thenComparing((lot) -> lot.offer().weight()));
	}

	@Test
	void rangeWithinADecimalPartitionStaysInIt() {
		ReplicatedMap<Offer, Integer> map = map(Offer.class, true);
		BigDecimal price = new BigDecimal("10.00");
		Offer inside = new Offer(price, BigDecimal.ONE);
		store(map, List.of(inside, new Offer(price, BigDecimal.TWO), new Offer(BigDecimal.TEN, BigDecimal.ONE)));
		read(Scope.of(Footprint.NONE.with(Partition.of(price))), () -> assertThat(
				map.range(new Offer(price, new BigDecimal("1.0")), new Offer(price, new BigDecimal("2.0"))).keys())
			.containsExactly(inside));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void rangeThatOnlyANullReversesIsRefused(boolean partitioned) {
		ReplicatedMap<Task, Integer> tasks = map(Task.class, partitioned);
		assertRefused(() -> tasks.range(new Task("ann", NOW), new Task("ann", null)));
		ReplicatedMap<Bid, Integer> bids = map(Bid.class, partitioned);
		assertRefused(() -> bids.range(new Bid(BigDecimal.TEN, new Task("ann", NOW)),
				new Bid(new BigDecimal("10.0"), new Task("ann", null))));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> bids.range(new Bid(BigDecimal.TEN, new Task("ann", NOW)), new Bid(BigDecimal.TEN, null)))
			.withMessageContaining("'task'");
	}

	@Test
	void indexRefusesOnlyTheRangeThatANullReverses() {
		ReplicatedMap<String, Task> tasks = this.maps.map("tasks", String.class, Task.class);
		ReplicatedIndex<Task, String, Task> index = tasks.index("due", Task.class, (task) -> task);
		read(Scope.GLOBAL, () -> {
			tasks.put("undated", new Task("ann", null));
			tasks.put("dated", new Task("ann", NOW));
			assertRefused(() -> index.range(new Task("ann", NOW), new Task("ann", null)));
			assertThat(index.range(new Task("ann", NOW), new Task("ann", Instant.MAX)).keys()).containsExactly("dated");
			assertThat(index.range(new Task("ann", NOW), new Task("bob", null)).keys()).containsExactly("dated");
			assertThat(index.range(new Task("ann", null), new Task("ann", NOW)).keys()).containsExactly("undated");
			assertThat(index.range(new Task("bob", NOW), new Task("ann", null)).keys()).isEmpty();
			assertThat(index.range(new Task("ann", NOW), new Task("ann", Instant.EPOCH)).keys()).isEmpty();
		});
	}

	private static void assertRefused(ThrowingCallable range) {
		assertThatIllegalArgumentException().isThrownBy(range)
			.withMessageContainingAll("null sorts first", "'due'", "Instant.MAX");
	}

	/** Compare the range between each two keys with the given order. */
	private <K> void assertRanges(ReplicatedMap<K, Integer> map, List<K> keys, Comparator<K> order) {
		store(map, keys);
		BitSet slots = new BitSet();
		slots.set(0, Partition.SLOTS);
		read((map instanceof TypedPartitionedMap) ? Scope.ofSlots(slots, false) : Scope.GLOBAL, () -> {
			List<K> all = map.keys().toList();
			for (K from : keys) {
				List<K> tail = all.stream().filter((key) -> order.compare(key, from) >= 0).toList();
				assertKeys(map.range(from, null), tail);
				assertKeys(map.range(null, from), all.stream().filter((key) -> !tail.contains(key)).toList());
				keys.forEach((to) -> assertKeys(map.range(from, to),
						tail.stream().filter((key) -> order.compare(key, to) < 0).toList()));
			}
		});
	}

	private static <K> void assertKeys(EntryRange<K, Integer> range, List<K> expected) {
		assertThat(range.keys().toList()).isEqualTo(expected);
		assertThat(range.descending().keys().toList()).isEqualTo(expected.reversed());
		assertThat(range.keys().count()).isEqualTo(expected.size());
		CursorPage<K> first = range.page(null, 2, (key, _) -> key);
		List<K> paged = new ArrayList<>(first.content());
		if (first.nextCursor() != null) {
			paged.addAll(range.page(first.nextCursor(), 100, (key, _) -> key).content());
		}
		assertThat(paged).isEqualTo(expected);
	}

	private <K> ReplicatedMap<K, Integer> map(Class<K> type, boolean partitioned) {
		return partitioned ? this.maps.partitionedMap(type.getSimpleName(), type, Integer.class)
				: this.maps.map(type.getSimpleName(), type, Integer.class);
	}

	private <K> void store(ReplicatedMap<K, Integer> map, List<K> keys) {
		TypedMap<K, Integer> typed = (TypedMap<K, Integer>) map;
		WriteSetWriter record = new WriteSetWriter("store", new byte[0]);
		UnitOfWork work = work();
		keys.forEach((key) -> work.put(typed, typed.keyCodec().encode(key), 0, null));
		work.addTo(record);
		WriteSet.decode(record.toByteArray()).applyTo(this.state);
	}

	private void read(Scope scope, Runnable read) {
		UnitOfWork work = work();
		work.restrictTo(scope);
		this.maps.handlers().read(work, () -> {
			read.run();
			return work;
		});
	}

	private UnitOfWork work() {
		return new UnitOfWork((name) -> this.state.map(name).entries(), 0, Versions.FIRST);
	}

	record Offer(BigDecimal price, BigDecimal weight) {
	}

	record Lot(String shop, Offer offer) {
	}

	record Task(String owner, @Nullable Instant due) {
	}

	record Bid(BigDecimal price, @Nullable Task task) {
	}

}
