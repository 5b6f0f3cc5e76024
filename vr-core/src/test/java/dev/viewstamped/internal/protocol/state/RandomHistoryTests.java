package dev.viewstamped.internal.protocol.state;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import dev.viewstamped.Viewstamp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applies the same random changes to two states. One state only receives the changes.
 * Between changes, the other is also snapshotted, checkpointed, serialized, transferred
 * and restored. Both must have the same entries as a {@link TreeMap}, and identical
 * pages.
 */
@Tag("slow")
@Tag("thorough")
class RandomHistoryTests {

	private static final int CHANGES = 4000;

	private static final int CHECK_EVERY = 200;

	private final TreeMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);

	private final StateMaps plain = new StateMaps();

	private StateMaps other = new StateMaps();

	private Checkpoint latest = Checkpoint.take(Viewstamp.ZERO, Snapshot.EMPTY);

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12 })
	void statesWithTheSameChangesHaveTheSamePages(long seed) throws IOException {
		Random random = new Random(seed);
		int keys = 1 << random.nextInt(4, 12);
		int largeValues = random.nextInt(0, 20);
		for (int i = 1; i <= CHANGES; i++) {
			boolean grows = (i / 1000) % 2 == 0;
			byte[] key = key(random, keys);
			if (random.nextInt(10) < (grows ? 9 : 3)) {
				byte[] value = new byte[length(random, largeValues)];
				random.nextBytes(value);
				this.model.put(key, value);
				this.plain.map("m").put(key, value);
				this.other.map("m").put(key, value);
			}
			else {
				this.model.remove(key);
				this.plain.map("m").remove(key);
				this.other.map("m").remove(key);
			}
			if (random.nextInt(10) == 0) {
				performNeutralOperation(random);
			}
			if (i % CHECK_EVERY == 0) {
				check(random, keys);
			}
		}
	}

	/** Perform a random operation that must not affect the contents. */
	private void performNeutralOperation(Random random) throws IOException {
		switch (random.nextInt(6)) {
			case 0 -> this.other.map("m").share();
			case 1 -> this.other.restore(this.other.snapshot());
			case 2 -> this.latest = Checkpoint.take(Viewstamp.ZERO, this.other.snapshot());
			case 3 -> restore(Checkpoints.written(Checkpoint.take(Viewstamp.ZERO, this.other.snapshot())));
			case 4 -> restore(
					Checkpoints.fetched(Checkpoint.take(Viewstamp.ZERO, this.other.snapshot()), List.of(this.latest)));
			default -> this.plain.map("m").share();
		}
	}

	private void restore(Checkpoint checkpoint) {
		this.latest = checkpoint;
		this.other = new StateMaps();
		this.other.restore(checkpoint.snapshot());
	}

	private void check(Random random, int keys) {
		Checkpoint checkpoint = Checkpoint.take(Viewstamp.ZERO, this.other.snapshot());
		assertThat(checkpoint.digest()).isEqualTo(Checkpoint.take(Viewstamp.ZERO, this.plain.snapshot()).digest());
		PageTree entries = this.other.map("m").entries();
		Shape.check(entries);
		assertThat(entries.size()).isEqualTo(this.model.size());
		assertEntries(entries.cursor(null, null), this.model);
		byte[] from = key(random, keys);
		byte[] to = key(random, keys);
		assertEntries(entries.cursor(from, null), this.model.tailMap(from));
		assertEntries(entries.cursor(null, to), this.model.headMap(to));
		boolean empty = Arrays.compareUnsigned(from, to) >= 0;
		assertEntries(entries.cursor(from, to), empty ? Map.of() : this.model.subMap(from, to));
		byte[] value = this.model.get(from);
		assertThat(entries.get(from)).isEqualTo(value);
		assertThat(entries.contains(from)).isEqualTo(value != null);
	}

	private static void assertEntries(Cursor cursor, Map<byte[], byte[]> expected) {
		expected.forEach((key, value) -> {
			assertThat(cursor.next()).isTrue();
			assertThat(cursor.key()).isEqualTo(key);
			assertThat(cursor.value()).isEqualTo(value);
		});
		assertThat(cursor.next()).isFalse();
		assertThat(cursor.next()).isFalse();
	}

	/** Generate keys of varying length, some of which share a prefix. */
	private static byte[] key(Random random, int keys) {
		int number = random.nextInt(keys);
		byte[] key = new byte[number % 5 + ((number % 50 == 0) ? 300 : 0)];
		for (int i = 0; i < Math.min(5, key.length); i++) {
			key[i] = (byte) (number >> 2 * i);
		}
		return key;
	}

	private static int length(Random random, int largeValues) {
		return (random.nextInt(100) < largeValues) ? random.nextInt(3 * Page.MAX_LENGTH) : random.nextInt(200);
	}

}
