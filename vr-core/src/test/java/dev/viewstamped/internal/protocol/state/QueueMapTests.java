package dev.viewstamped.internal.protocol.state;

import java.util.Arrays;
import java.util.Random;
import java.util.TreeMap;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for maps that are used like a queue: the first entries are removed, and one of
 * the removed keys is inserted again later.
 */
@Tag("slow")
class QueueMapTests {

	@Test
	void removedKeyCanBeReinsertedBeforeAllOthers() {
		StateMap map = new StateMaps().map("m");
		for (int i = 0; i < 20_000; i++) {
			map.put(Entries.key(i), Entries.bytes("value " + i));
		}
		for (int i = 0; i < 19_000; i++) {
			map.remove(Entries.key(i));
			assertThat(map.entries().get(Entries.key(i))).as("after %s were removed", i + 1).isNull();
		}
		map.put(Entries.key(1), Entries.bytes("again"));
		assertThat(map.entries().get(Entries.key(1))).isEqualTo(Entries.bytes("again"));
	}

	@Test
	@Tag("thorough")
	void rangeInsertsAndRemovalsMatchModel() {
		for (long seed = 1; seed <= 5; seed++) {
			Random random = new Random(seed);
			StateMap map = new StateMaps().map("m");
			TreeMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
			for (int round = 0; round < 30; round++) {
				int from = random.nextInt(20_000);
				int to = from + random.nextInt(8000);
				boolean adds = round % 2 == 0;
				for (int i = from; i < to; i++) {
					byte[] key = Entries.key(i);
					if (adds) {
						map.put(key, key);
						model.put(key, key);
					}
					else {
						map.remove(key);
						model.remove(key);
					}
				}
				for (int i = 0; i < 28_000; i += 100) {
					assertThat(map.entries().get(Entries.key(i))).isEqualTo(model.get(Entries.key(i)));
				}
			}
		}
	}

}
