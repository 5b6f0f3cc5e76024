package dev.viewstamped.internal.map.key;

import java.util.UUID;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link Partition} and the keys of partitioned maps. The expected bytes are a
 * stored format, and must never change.
 */
class PartitionedKeysTests {

	@Test
	void prefixIsTheSlotTheLengthAndTheEncodedKey() {
		assertPrefix("ann", "0db00004626f6f00");
		assertPrefix("", "0351000100");
		assertPrefix(17L, "013000028111");
		assertPrefix(new UUID(1, 2), "0c55001000000000000000010000000000000002");
	}

	private static void assertPrefix(Object key, String hex) {
		assertThat(Partition.of(key).prefix()).asHexString().isEqualToIgnoringCase(hex);
		assertThat(Partition.of(key).slot()).isEqualTo(Integer.parseInt(hex.substring(0, 4), 16));
	}

	@Test
	void recordsAndWiderNumbersHaveThePartitionOfTheirKey() {
		assertThat(Partition.of(new Booking("ann", 1))).isEqualTo(Partition.of("ann"))
			.isEqualTo(Partition.of(new Note(new Booking("ann", 2), "x")));
		assertThat(Partition.of(17)).isEqualTo(Partition.of(17L)).isNotEqualTo(Partition.of("17"));
	}

	@Test
	void storedKeysBeginWithThePrefix() {
		assertStored(String.class, "ann", "0db00004626f6f00");
		assertStored(Booking.class, new Booking("ann", 17), "0db00004626f6f00018111");
		assertStored(Note.class, new Note(new Booking("ann", 17), "x"), "0db00004626f6f00018111017900");
	}

	private static <K> void assertStored(Class<K> type, K key, String hex) {
		KeyCodec<K> codec = KeyCodec.partitioned(type);
		byte[] stored = codec.encode(key);
		assertThat(stored).asHexString().isEqualToIgnoringCase(hex);
		assertThat(codec.decode(stored)).isEqualTo(key);
		assertThat(codec.ordered(stored)).isEqualTo(codec.encodeOrdered(key));
		assertThat(Partition.at(stored, 0)).isEqualTo(Partition.of("ann"));
	}

	@Test
	void similarKeysUseAllSlots() {
		assertThat(
				IntStream.range(0, 50_000).map((number) -> Partition.of("account-" + number).slot()).distinct().count())
			.isEqualTo(Partition.SLOTS);
	}

	@Test
	void recordWithoutComponentsHasNoPartitionKey() {
		assertThatIllegalArgumentException().isThrownBy(() -> KeyCodec.partitioned(Empty.class))
			.withMessageContaining("has no component");
	}

	record Booking(String account, int number) {
	}

	record Note(Booking booking, String name) {
	}

	record Empty() {
	}

}
