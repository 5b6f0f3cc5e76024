package dev.viewstamped.internal.spi.log;

import java.time.Duration;

import org.apache.commons.logging.Log;
import org.junit.jupiter.api.Test;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.startsWith;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

class ThrottledLogTests {

	private final Log target = mock(Log.class);

	private long nowNanos;

	private final ThrottledLog log = new ThrottledLog(this.target, () -> this.nowNanos);

	@Test
	void linesGrowWithTheDurationOfAProblem() {
		for (int call = 0; call < 3000; call++) {
			this.log.warn(503, "No quorum", null);
			this.nowNanos += Duration.ofMillis(60).toNanos();
		}
		verify(this.target, times(3 * ThrottledLog.LINES_PER_INTERVAL)).warn(startsWith("No quorum"), any());
		verify(this.target, times(3)).warn(contains("debug level"), any());
		this.log.error(500, "A bug", null);
		verify(this.target).error("A bug", null);
	}

	@Test
	void kindsAreBounded() {
		for (int kind = 0; kind < 2000; kind++) {
			this.log.warn(kind, "A problem", null);
		}
		verify(this.target, times(1000 + ThrottledLog.LINES_PER_INTERVAL)).warn(any(), any());
	}

}
