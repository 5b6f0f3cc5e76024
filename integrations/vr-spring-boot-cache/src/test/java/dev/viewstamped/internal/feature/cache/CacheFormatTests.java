package dev.viewstamped.internal.feature.cache;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.feature.cache.CacheCommands.Entry;
import dev.viewstamped.internal.feature.cache.CacheCommands.Put;
import dev.viewstamped.internal.feature.cache.CacheCommands.Stored;
import dev.viewstamped.internal.feature.cache.InvalidationLog.Invalidation;
import org.junit.jupiter.api.Test;

import org.springframework.cache.interceptor.SimpleKey;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins the keys and bytes on which the caches of two releases must agree.
 */
class CacheFormatTests {

	private static final SimpleKey KEY = new SimpleKey("a", 1, null, DayOfWeek.MONDAY, List.of(LocalDate.EPOCH));

	@Test
	void hashOfALocalKeyStaysTheSame() {
		assertThat(KeyHash.of(KEY)).hasToString("4698194227759471424");
	}

	/** The digest depends on the text that Spring gives the key. */
	@Test
	void digestOfASharedKeyStaysTheSame() {
		assertThat(KeyDigest.of(KEY)).hasToString("d7966ded-06be-a12e-6e35-51daf69f1a49");
	}

	@Test
	void putHasTheRecordedBytes() {
		Put put = new Put("c", new UUID(1, 2), new byte[] { 3 }, true,
				new CacheSettings.Shared(Duration.ofMillis(4), 5, false, List.of(6L)),
				new Invalidation(new UUID(7, 8), 9, 10L));
		assertThat(HexFormat.of().formatHex(put.toBytes(new byte[0]))).isEqualTo(
				"0163000000000000000100000000000000020103010405000106000000000000000700000000000000080000000901000000000000000a");
	}

	@Test
	void resultOfAPutHasTheRecordedBytes() {
		Stored stored = new Stored(new Entry(1, new byte[] { 2 }), 3, 4, 5);
		assertThat(HexFormat.of().formatHex(stored.toBytes(new byte[0]))).isEqualTo("01010102030405");
	}

}
