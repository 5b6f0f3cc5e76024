package dev.viewstamped.internal.protocol.replica.normal;

import dev.viewstamped.internal.protocol.replica.normal.WritePressure.Usage;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit.Cause;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The rules of {@link WritePressure} as rows, for a log of 4,000 bytes of which 1,000 may
 * be unapplied.
 */
class WritePressureTests {

	@ParameterizedTest
	@CsvSource(textBlock = """
			# sweep, log, unapplied, catch-up rate, limit, stops essential commands
			false, 3200,  800,  0, none,                   false
			false, 3300,  800,  0, checkpoint of 0 at 60,  false
			false, 3500,  800,  0, checkpoint of 0 at 20,  false
			false, 3600,  800,  0, checkpoint of 0 at 0,   false
			false, 4001,  800,  0, checkpoint of 0 at 0,   true
			false, 3300,  850,  0, replication of 1 at 10, false
			false, 2000, 1001,  0, replication of 1 at 0,  true
			false,    0,    0, 70, catch-up of 3 at 70,    false
			false, 3300,    0, 70, checkpoint of 0 at 60,  false
			false, 3300,    0, 50, catch-up of 3 at 50,    false
			true,     0,    0,  0, sweep of 0 at 0,        true
			true,  4001, 1001, 50, sweep of 0 at 0,        true
			""")
	void lowestRateWins(boolean sweep, long logBytes, long unappliedBytes, long catchUpRate, String expected,
			boolean full) {
		WritePressure pressure = new WritePressure(sweep ? new WriteLimit(Cause.SWEEP, 0, 0) : null,
				new Usage(logBytes, 4000, Cause.CHECKPOINT, 0), new Usage(unappliedBytes, 1000, Cause.REPLICATION, 1),
				(catchUpRate > 0) ? new WriteLimit(Cause.CATCH_UP, 3, catchUpRate) : null);
		WriteLimit limit = pressure.limit();
		assertThat((limit != null)
				? "%s of %s at %s".formatted(limit.cause().label(), limit.memberId(), limit.bytesPerSecond()) : "none")
			.isEqualTo(expected);
		assertThat(pressure.isFull()).isEqualTo(full);
	}

}
