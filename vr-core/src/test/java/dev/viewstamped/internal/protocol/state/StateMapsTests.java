package dev.viewstamped.internal.protocol.state;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.state.Entries.bytes;
import static dev.viewstamped.internal.protocol.state.Entries.checkpoint;
import static dev.viewstamped.internal.protocol.state.Entries.key;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StateMaps}.
 */
class StateMapsTests {

	private final StateMaps maps = Entries.maps(100);

	@Test
	void valueWhosePageIsJustLargeEnoughToBeChunkedSurvivesCheckpoints() {
		byte[] key = { 1 };
		for (int length = ChunkedBytes.MIN_BYTES - 20; length <= ChunkedBytes.MIN_BYTES; length++) {
			StateMap map = new StateMaps().map("values");
			for (int version = 1; version <= 3; version++) {
				byte[] value = new byte[length];
				value[0] = (byte) version;
				map.put(key, value);
				map.share().root().seal(new Digester());
				assertThat(Objects.requireNonNull(map.entries().get(key))[0]).as("length %s", length)
					.isEqualTo(value[0]);
			}
		}
	}

	@Test
	void largeValuesAreReadReplacedAndRemovedLikeSmallOnes() {
		Random random = new Random(1);
		int[] sizes = { 10, ChunkedBytes.MIN_BYTES - 20, ChunkedBytes.MIN_BYTES, 532_481 };
		StateMap map = new StateMaps().map("values");
		Map<Byte, byte[]> expected = new HashMap<>();
		for (int i = 0; i < 100; i++) {
			byte[] key = { (byte) random.nextInt(6) };
			byte[] value = new byte[sizes[random.nextInt(sizes.length)]];
			random.nextBytes(value);
			PageTree before = (i % 3 == 0) ? map.share() : null;
			byte[] previous = (i % 5 == 0) ? expected.remove(key[0]) : expected.put(key[0], value);
			if (i % 5 == 0) {
				map.remove(key);
			}
			else {
				map.put(key, value);
			}
			if (before != null) {
				assertThat(Arrays.equals(before.get(key), previous)).isTrue();
			}
			expected.forEach(
					(each, bytes) -> assertThat(Arrays.equals(map.entries().get(new byte[] { each }), bytes)).isTrue());
			assertThat(map.sizeBytes())
				.isEqualTo(expected.values().stream().mapToLong((bytes) -> StateSize.ofEntry(key, bytes)).sum());
		}
	}

	@Test
	void snapshotDoesNotShowLaterChanges() {
		Snapshot snapshot = this.maps.snapshot();
		this.maps.map("m").put(key(1), bytes("other"));
		this.maps.map("m").remove(key(2));
		this.maps.map("new").put(key(3), bytes("new"));
		assertThat(snapshot.map("m").size()).isEqualTo(100);
		assertThat(snapshot.map("m").get(key(1))).startsWith(bytes("value 1"));
		assertThat(snapshot.mapNames()).containsExactly("m");
		assertThat(this.maps.snapshot().map("m").get(key(1))).isEqualTo(bytes("other"));
	}

	@Test
	void restoreReplacesAllMapsAndKeepsTheirIdentity() {
		StateMap map = this.maps.map("m");
		Snapshot snapshot = this.maps.snapshot();
		StateMap later = this.maps.map("later");
		later.put(key(1), bytes("x"));
		map.remove(key(1));
		this.maps.restore(snapshot);
		assertThat(this.maps.map("m")).isSameAs(map);
		assertThat(map.entries().contains(key(1))).isTrue();
		assertThat(this.maps.map("later")).isSameAs(later);
		assertThat(later.entries().size()).isZero();
		this.maps.restore(Snapshot.EMPTY);
		assertThat(this.maps.snapshot().mapNames()).isEmpty();
	}

	@Test
	void changesAfterARestoreDoNotTouchTheSnapshot() {
		Snapshot snapshot = this.maps.snapshot();
		StateMaps speculative = new StateMaps();
		speculative.restore(snapshot);
		speculative.map("m").put(key(1), bytes("head"));
		this.maps.map("m").put(key(1), bytes("applied"));
		assertThat(snapshot.map("m").get(key(1))).startsWith(bytes("value 1"));
		assertThat(speculative.map("m").entries().get(key(1))).isEqualTo(bytes("head"));
	}

	@Test
	void undeclaredMapIsRetained() {
		StateMaps other = new StateMaps();
		other.restore(this.maps.snapshot());
		other.map("own").put(key(1), bytes("x"));
		assertThat(other.snapshot().mapNames()).containsExactly("m", "own");
		assertThat(other.map("m").entries().size()).isEqualTo(100);
		assertThat(other.map("own").entries().size()).isEqualTo(1);
	}

	@Test
	void emptyMapDoesNotAffectDigest() {
		StateMaps other = Entries.maps(100);
		other.map("a");
		other.map("b").put(key(1), bytes("x"));
		other.map("b").remove(key(1));
		assertThat(checkpoint(other).digest()).isEqualTo(checkpoint(this.maps).digest());
	}

	@Test
	void sharedEntriesAreTheSameObjectUntilThereIsAChange() {
		StateMap map = this.maps.map("m");
		PageTree shared = map.share();
		assertThat(map.share()).isSameAs(shared);
		assertThat(map.entries()).isSameAs(shared);
		map.put(key(1), bytes("x"));
		assertThat(map.share()).isNotSameAs(shared);
	}

}
