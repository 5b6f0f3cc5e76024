package dev.viewstamped.internal.protocol.state;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests that a {@link ValueDelta} gives the same entries and pages as a put of the whole
 * value, which replicas of an earlier release do instead.
 */
class ValueDeltaTests {

	private static final int[] LENGTHS = { 10, 900, 5000, 20_000, ChunkedBytes.MIN_BYTES - 20 };

	private final StateMap withDeltas = new StateMap();

	private final StateMap withValues = new StateMap();

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4 })
	@Tag("thorough")
	void deltasGiveTheSamePagesAsWholeValuesAndLeaveSnapshotsUnchanged(int seed) {
		Random random = new Random(seed);
		PageTree snapshot = PageTree.EMPTY;
		PageTree expected = PageTree.EMPTY;
		for (int step = 0; step < 1500; step++) {
			byte[] key = { (byte) random.nextInt(3 * seed) };
			change(key, random);
			assertThat(Arrays.equals(this.withDeltas.entries().get(key), this.withValues.entries().get(key))).isTrue();
			assertThat(this.withDeltas.sizeBytes()).isEqualTo(this.withValues.sizeBytes());
			if (random.nextInt(40) == 0) {
				assertThat(snapshot.root().seal(new Digester())).isEqualTo(expected.root().seal(new Digester()));
				snapshot = this.withDeltas.share();
				expected = this.withValues.share();
			}
		}
	}

	private void change(byte[] key, Random random) {
		byte[] before = this.withValues.entries().get(key);
		int kind = random.nextInt(20);
		if (before == null || kind == 0) {
			byte[] value = bytes(LENGTHS[random.nextInt(LENGTHS.length)], random);
			this.withDeltas.put(key, value);
			this.withValues.put(key, value);
		}
		else if (kind == 1) {
			this.withDeltas.remove(key);
			this.withValues.remove(key);
		}
		else {
			int prefix = random.nextInt(before.length + 1);
			int removed = Math.min(before.length - prefix, (kind == 2) ? before.length : random.nextInt(20));
			byte[] middle = bytes(random.nextBoolean() ? Math.min(20, removed) : random.nextInt(40), random);
			int suffix = before.length - prefix - removed;
			this.withDeltas.put(key, new ValueDelta(prefix, middle, suffix));
			this.withValues.put(key,
					ByteBuffer.allocate(prefix + middle.length + suffix)
						.put(before, 0, prefix)
						.put(middle)
						.put(before, prefix + removed, suffix)
						.array());
		}
	}

	@Test
	void deltaThatDoesNotFitIsRefusedAndChangesNothing() {
		byte[] key = { 1 };
		this.withDeltas.put(key, new byte[5000]);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.withDeltas.put(key, new ValueDelta(3000, key, 3000)));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.withDeltas.put(new byte[] { 2 }, new ValueDelta(3000, key, 2000)));
		assertThat(this.withDeltas.entries().get(key)).isEqualTo(new byte[5000]);
	}

	private static byte[] bytes(int length, Random random) {
		byte[] bytes = new byte[length];
		random.nextBytes(bytes);
		return bytes;
	}

}
