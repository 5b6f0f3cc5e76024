package dev.viewstamped.internal.boot.actuate;

import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.feature.maintenance.Inventory;
import dev.viewstamped.internal.feature.maintenance.Inventory.IndexSummary;
import dev.viewstamped.internal.map.MapStatus.Phase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link IndexWait}. */
class IndexWaitTests {

	private long seconds;

	private final IndexWait wait = new IndexWait(() -> TimeUnit.SECONDS.toNanos(this.seconds));

	@ParameterizedTest
	@CsvSource({ "1, 10, 10", "1, 100, 60", "0, 100, 5" })
	void endsWithTheBuildItsProgressOrTheLimit(long bytesPerSecond, long buildSeconds, long expectedSeconds) {
		while (obstacle((this.seconds < buildSeconds) ? Phase.BUILDING : Phase.COMPLETE,
				this.seconds * bytesPerSecond) != null) {
			this.seconds++;
		}
		assertThat(this.seconds).isEqualTo(expectedSeconds);
		assertThat(obstacle(Phase.BUILDING, 1000)).isNull();
	}

	private @Nullable String obstacle(Phase phase, long bytes) {
		IndexSummary index = new IndexSummary("m", "i", false, true, phase, 0, bytes, null);
		return this.wait.obstacle(true, () -> new Inventory(List.of(), List.of(index), List.of()));
	}

}
