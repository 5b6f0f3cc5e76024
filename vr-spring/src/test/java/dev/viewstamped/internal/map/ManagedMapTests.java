package dev.viewstamped.internal.map;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.viewstamped.EntryRange;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.PageTree;
import dev.viewstamped.internal.protocol.state.StateMap;
import dev.viewstamped.internal.protocol.state.StateMaps;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ManagedMap} from the perspective of a command.
 */
class ManagedMapTests {

	private static final List<String> KEYS = List.of("", "a", "a\0", "a\0\0", "aa", "b", "c", "d", "e", "f");

	private final TypedMap<String, Integer> map = new ReplicatedMaps(new PayloadMapper()).createMap("m", String.class,
			Integer.class);

	@Test
	void commandSeesItsOwnChangesLikeSortedMap() throws Throwable {
		Random random = new Random(1);
		for (int command = 0; command < 300; command++) {
			TreeMap<String, Integer> model = new TreeMap<>();
			KEYS.stream().filter((key) -> random.nextBoolean()).forEach((key) -> model.put(key, 0));
			StateMap stored = stored(model.keySet().stream());
			this.map.handlers()
				.run(new UnitOfWork((name) -> name.equals("m") ? stored.entries() : PageTree.EMPTY, 0, Versions.FIRST),
						() -> {
							for (int step = 1; step < 30; step++) {
								step(model, random, step);
							}
							return model;
						});
		}
	}

	private void step(TreeMap<String, Integer> model, Random random, int value) {
		String from = KEYS.get(random.nextInt(KEYS.size()));
		String to = KEYS.get(random.nextInt(KEYS.size()));
		boolean descending = random.nextBoolean();
		EntryRange<String, Integer> keys = this.map.range(from, to);
		Stream<Map.Entry<String, Integer>> range = (descending ? keys.descending() : keys).entries();
		NavigableMap<String, Integer> tail = model.tailMap(from, true);
		List<Map.Entry<String, Integer>> expected = (descending ? tail.descendingMap() : tail).entrySet()
			.stream()
			.filter((entry) -> entry.getKey().compareTo(to) < 0)
			.map(Map.Entry::copyOf)
			.toList();
		String key = KEYS.get(random.nextInt(KEYS.size()));
		switch (random.nextInt(4)) {
			case 0 -> assertThat(this.map.get(key)).isEqualTo(model.get(key));
			case 1 -> {
				this.map.put(key, value);
				model.put(key, value);
			}
			default -> {
				this.map.remove(key);
				model.remove(key);
			}
		}
		assertThat(range.toList()).as("as of the time of the request").isEqualTo(expected);
		assertThat(this.map.size()).isEqualTo(model.size());
	}

	private StateMap stored(Stream<String> keys) {
		StateMap stored = new StateMaps().map("m");
		keys.forEach((key) -> stored.put(this.map.keyCodec().encode(key), this.map.valueCodec().encode(0)));
		return stored;
	}

}
