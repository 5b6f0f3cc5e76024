package dev.viewstamped.sample.config.store;

import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Positions}.
 */
class PositionsTests {

	@Test
	void keysHaveTheOrderOfTheFileAndTheSameFileMovesNone() {
		for (int seed = 0; seed < 500; seed++) {
			Random random = new Random(seed);
			// Close and equal positions leave no room between keys
			Map<String, Long> stored = new TreeMap<>();
			randomKeys(random).forEach((key) -> stored.put(key, 1L + random.nextInt(20)));
			Set<String> file = randomKeys(random);
			Map<String, Long> positions = Positions.of(file, entries(stored));
			assertThat(positions.values()).as("seed %s", seed).doesNotHaveDuplicates();
			assertThat(keys(positions)).as("seed %s", seed)
				.containsSubsequence(file)
				.filteredOn((key) -> !file.contains(key))
				.isEqualTo(keys(stored).stream().filter((key) -> !file.contains(key)).toList());
			assertThat(Positions.of(file, entries(positions))).as("seed %s", seed).isEqualTo(positions);
		}
	}

	private static Set<String> randomKeys(Random random) {
		return new LinkedHashSet<>(random.ints(1 + random.nextInt(10), 0, 12).mapToObj("k%s"::formatted).toList());
	}

	private static List<String> keys(Map<String, Long> positions) {
		return entries(positions).stream().map(ConfigEntry::key).toList();
	}

	private static List<ConfigEntry> entries(Map<String, Long> positions) {
		Map<String, ConfigEntry> entries = new TreeMap<>();
		positions.forEach((key, position) -> entries.put(key,
				new ConfigEntry("shop", "prod", key, "", 1, 1, null, Instant.EPOCH, null, null, position)));
		return new ConfigListing("shop", "prod", 1, entries).inOrder();
	}

}
