package dev.viewstamped.internal.feature.maintenance;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.EntryRange;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Compares {@code count} and {@code skip} of ranges with a sorted map.
 */
@SuppressWarnings("NullAway")
class CountAndSkipTests {

	private static final int KEYS = 3000;

	private static final int GROUPS = 5;

	private final MaintainedService service = new MaintainedService();

	private final NavigableMap<Integer, Stored> model = new TreeMap<>();

	private ReplicatedIndex<Integer, Integer, Integer> byGroup;

	private final ReplicatedMap<Integer, Integer> map = this.service.deploy((state) -> {
		ReplicatedMap<Integer, Integer> declared = state.map("m", Integer.class, Integer.class);
		this.byGroup = declared.index("group", Integer.class, (value) -> value % GROUPS);
		return declared;
	});

	private int seconds;

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void agreeWithASortedMap(long seed) {
		Random random = new Random(seed);
		this.service.settle();
		this.service.command(() -> change(random, 2 * KEYS, false));
		for (int round = 0; round < 12; round++) {
			boolean expiring = round >= 4;
			this.service.command(() -> {
				change(random, random.nextInt(40), expiring);
				compare(random);
			});
			this.service.advance(Duration.ofSeconds(1));
			this.seconds++;
			this.model.values().removeIf((stored) -> stored.expirySeconds() <= this.seconds);
			// Expired entries stay in the tree until they are removed
			this.service.command(() -> compare(random));
			if (random.nextBoolean()) {
				this.service.settle();
			}
			this.service.query(() -> compare(random));
		}
	}

	@Test
	void parallelStreamStaysOnItsThreadAndClosesWithItsSource() {
		this.service.command(() -> IntStream.range(0, 20_000).forEach((key) -> this.map.put(key, key)));
		Set<Object> seen = ConcurrentHashMap.newKeySet();
		this.service.command(() -> {
			try (Stream<Integer> keys = this.map.keys()) {
				keys.skip(1)
					.onClose(() -> seen.add("closed"))
					.parallel()
					.forEach((_) -> seen.add(Thread.currentThread()));
			}
		});
		assertThat(seen).containsOnly("closed", Thread.currentThread());
	}

	@Test
	void streamTakesOneOperation() {
		this.service.query(() -> {
			Stream<Integer> keys = this.map.keys();
			assertThatIllegalArgumentException().isThrownBy(() -> keys.skip(-1).count());
			assertThat(keys.skip(Long.MAX_VALUE).skip(Long.MAX_VALUE).count()).isZero();
			return assertThatIllegalStateException().isThrownBy(keys::count);
		});
	}

	private void change(Random random, int count, boolean expiring) {
		for (int i = 0; i < count; i++) {
			int key = random.nextInt(KEYS);
			int value = random.nextInt(1000);
			int lifetime = (expiring && random.nextBoolean()) ? 1 + random.nextInt(3) : 0;
			this.map.remove(key);
			this.model.remove(key);
			if (lifetime > 0) {
				this.map.put(key, value, Duration.ofSeconds(lifetime).minusMillis(500));
				this.model.put(key, new Stored(value, this.seconds + lifetime));
			}
			else if (random.nextInt(4) > 0) {
				this.map.put(key, value);
				this.model.put(key, new Stored(value, Integer.MAX_VALUE));
			}
		}
	}

	private boolean compare(Random random) {
		for (int i = 0; i < 4; i++) {
			int from = random.nextInt(KEYS);
			int to = from + random.nextInt(KEYS);
			compare(this.map.range(from, to), List.copyOf(this.model.subMap(from, to).keySet()), random);
			int group = random.nextInt(GROUPS);
			compare(this.byGroup.equalTo(group),
					this.model.keySet()
						.stream()
						.filter((key) -> this.model.get(key).value() % GROUPS == group)
						.toList(),
					random);
		}
		return true;
	}

	private void compare(EntryRange<Integer, Integer> ascending, List<Integer> sorted, Random random) {
		boolean descending = random.nextBoolean();
		EntryRange<Integer, Integer> range = descending ? ascending.descending() : ascending;
		List<Integer> keys = descending ? sorted.reversed() : sorted;
		int first = random.nextInt(keys.size() + 2);
		int second = random.nextInt(3);
		assertThat(range.values().count()).isEqualTo(keys.size());
		assertThat(range.keys().skip(first).count()).isEqualTo(Math.max(0, keys.size() - first));
		assertThat(range.entries().skip(first).skip(second).limit(5).map(Map.Entry::getKey).toList())
			.isEqualTo(keys.stream().skip(first + second).limit(5).toList());
	}

	private record Stored(int value, int expirySeconds) {
	}

}
