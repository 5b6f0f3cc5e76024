package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.time.Duration;
import java.time.Instant;

import dev.viewstamped.internal.protocol.model.Founding;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.SampleBackups;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RestorableState}.
 */
class RestorableStateTests {

	@Test
	void backupWhoseTimeWasAheadSkipsTheOpNumbersOfItsRealAge() {
		long takenNanos = Duration.ofDays(20_000).toNanos();
		long aheadNanos = takenNanos + Duration.ofDays(365).toNanos();
		long nowNanos = takenNanos + Duration.ofHours(1).toNanos();
		BackupFile sample = SampleBackups.of(Snapshot.EMPTY, 7, aheadNanos, Versions.FIRST);
		RestorableState state = new RestorableState(BackupFile.of("old", sample.header().groupId(), aheadNanos,
				Versions.FIRST, Instant.ofEpochSecond(0, takenNanos), sample.checkpoint()), StateLayout.UNDIVIDED);
		long opNumber = 7 + 1_000_000_000L + 3_600_000_000L;
		assertThat(state.foundingAt(nowNanos, false)).isEqualTo(new Founding(state.id(), opNumber, aheadNanos));
		assertThat(state.foundingAt(nowNanos, true)).isEqualTo(new Founding(state.id(), opNumber, nowNanos));
	}

}
