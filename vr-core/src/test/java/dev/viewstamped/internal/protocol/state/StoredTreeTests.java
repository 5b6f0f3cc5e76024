package dev.viewstamped.internal.protocol.state;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Versions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StoredTree}.
 */
class StoredTreeTests {

	private static final int KEYS = 12_000;

	private final Random random = new Random(1);

	@Test
	void hasTheEntriesOfTheTreeThatWasWritten() throws IOException {
		StateMaps state = new StateMaps();
		for (int i = 0; i < KEYS; i++) {
			state.map("orders").put(randomKey(), new byte[this.random.nextInt(100)]);
		}
		state.map("other").put(key(1), key(2));
		Checkpoint checkpoint = Checkpoint.take(new Viewstamp(0, 0, 1), state.snapshot().with("clients", key(3)));
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		checkpoint.write(bytes);
		Map<String, Tree> maps = StoredTree.mapsOf(
				BackupFile.of("shop", new UUID(1, 2), 0, Versions.FIRST, Instant.EPOCH, checkpoint).header(),
				MemorySegment.ofArray(bytes.toByteArray()));
		assertThat(maps).containsOnlyKeys("orders", "other");

		Tree expected = state.entries("orders");
		Tree stored = Objects.requireNonNull(maps.get("orders"));
		assertThat(stored.size()).isEqualTo(expected.size());
		assertThat(stored.sizeBytes()).isEqualTo(expected.sizeBytes());
		assertThat(keys(stored.cursor(null, null))).isEqualTo(keys(expected.cursor(null, null)));
		for (int i = 0; i <= KEYS; i++) {
			assertThat(stored.get(key(i))).isEqualTo(expected.get(key(i)));
		}
		for (int i = 0; i < 100; i++) {
			byte[] from = randomKey();
			byte[] to = randomKey();
			assertThat(stored.get(from)).isEqualTo(expected.get(from));
			assertThat(keys(stored.cursor(from, to))).isEqualTo(keys(expected.cursor(from, to)));
		}
		assertThat(keys(stored.cursor(key(KEYS), null))).isEmpty();
	}

	private byte[] randomKey() {
		return key(this.random.nextInt(KEYS));
	}

	private static byte[] key(int number) {
		return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
	}

	private static List<Integer> keys(Cursor cursor) {
		List<Integer> keys = new ArrayList<>();
		while (cursor.next()) {
			keys.add(ByteBuffer.wrap(cursor.key()).getInt());
		}
		return keys;
	}

}
