package dev.viewstamped.internal.feature.session;

import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.internal.feature.session.SessionCommands.FoundSession;
import dev.viewstamped.internal.feature.session.SessionCommands.Loaded;
import dev.viewstamped.internal.feature.session.SessionCommands.SaveSession;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins the bytes of the calls about HTTP sessions, which two releases exchange.
 */
class SessionFormatTests {

	@Test
	void saveHasTheRecordedBytes() {
		SaveSession save = new SaveSession(new UUID(1, 2), Instant.ofEpochMilli(3), "id", 4, 5L, "ann",
				Map.of("a", new byte[] { 6 }), new Loaded("old", 7), new ProviderLogin(List.of(new UUID(8, 9))));
		assertThat(HexFormat.of().formatHex(save.toBytes(new byte[0])))
			.isEqualTo("000000000000000100000000000000020100000000002dc6c0010269640401050103616e6e0100016101"
					+ "01060101036f6c6407010100000000000000080000000000000009");
	}

	@Test
	void foundSessionHasTheRecordedBytes() {
		FoundSession found = new FoundSession(new UUID(1, 2), Instant.ofEpochMilli(3), Instant.ofEpochMilli(4), 5,
				Map.of("a", new byte[] { 6 }), true, 7);
		assertThat(HexFormat.of().formatHex(found.toBytes(new byte[0])))
			.isEqualTo("0000000000000001000000000000000200000000002dc6c000000000003d090005010001610101060107");
	}

}
