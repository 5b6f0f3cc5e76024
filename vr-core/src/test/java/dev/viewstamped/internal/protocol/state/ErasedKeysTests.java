package dev.viewstamped.internal.protocol.state;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that no separator of a map reveals a key that was removed in protocol 2.
 */
class ErasedKeysTests {

	@Test
	void protocol1KeepsItsPages() {
		assertThat(tracesAfter(1, 0)).isNotEmpty();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3 })
	void eachSeparatorIsAPrefixOfAKeyThatExists(int seed) {
		assertThat(tracesAfter(2, seed)).isEmpty();
	}

	/**
	 * Add and remove the entries of people, at a replica with snapshots and one without.
	 */
	private static List<String> tracesAfter(int protocol, int seed) {
		SplittableRandom random = new SplittableRandom(seed);
		StateMaps shared = new StateMaps(StateLayout.UNDIVIDED, OldPages.unbounded());
		StateMaps unshared = new StateMaps(StateLayout.UNDIVIDED, OldPages.unbounded());
		NavigableSet<String> keys = new TreeSet<>();
		byte[] value = new byte[random.nextInt(200, 1000)];
		for (int step = 0; step < 1500; step++) {
			WriteSetWriter record = new WriteSetWriter("", new byte[0]);
			record.useProtocol(protocol);
			String person = "person-%s@example.com/".formatted(random.nextInt(400));
			if (random.nextInt(1500) > step) {
				IntStream.range(0, random.nextInt(60))
					.mapToObj((number) -> person + number)
					.filter(keys::add)
					.forEach((key) -> record.put("map", bytes(key), value, null));
			}
			else {
				List.copyOf(keys.subSet(person, person + "~")).forEach((key) -> {
					keys.remove(key);
					record.remove("map", bytes(key), value);
				});
			}
			List.of(shared, unshared).forEach((maps) -> WriteSet.decode(record.toByteArray()).applyTo(maps));
			shared.snapshot();
		}
		PageTree entries = shared.entries("map");
		assertThat(entries.size()).isEqualTo(keys.size());
		assertThat(keys).allMatch((key) -> entries.contains(bytes(key)));
		assertThat(entries.root().seal(new Digester())).isEqualTo(unshared.entries("map").root().seal(new Digester()));
		List<String> separators = new ArrayList<>();
		collect(entries.root(), separators);
		return separators.stream().filter((it) -> !String.valueOf(keys.ceiling(it)).startsWith(it)).toList();
	}

	private static void collect(Page page, List<String> separators) {
		if (page instanceof Branch branch) {
			for (int i = 0; i < branch.width(); i++) {
				separators.add(new String(branch.separator(i), StandardCharsets.UTF_8));
				collect(branch.child(i), separators);
			}
		}
	}

	private static byte[] bytes(String key) {
		return key.getBytes(StandardCharsets.UTF_8);
	}

}
