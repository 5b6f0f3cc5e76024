package dev.viewstamped.internal.protocol.replica.options;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import static dev.viewstamped.internal.protocol.replica.options.PolicyTiming.MIN_PROBE_TIMEOUT_NANOS;
import static dev.viewstamped.internal.protocol.replica.options.PolicyTiming.PATIENCE_NANOS;
import static dev.viewstamped.internal.protocol.replica.options.PolicyTiming.REPORT_AGE_NANOS;
import static dev.viewstamped.internal.protocol.replica.options.PolicyTiming.RESUME_NANOS;
import static dev.viewstamped.internal.protocol.replica.options.PolicyTiming.SEARCH_INTERVAL_NANOS;
import static dev.viewstamped.internal.protocol.replica.options.PolicyTiming.STABLE_NANOS;
import static dev.viewstamped.internal.protocol.replica.options.PolicyTiming.STAGE_NANOS;
import static dev.viewstamped.internal.protocol.replica.options.PolicyTiming.SUSPENDED_DRAIN_NANOS;
import static dev.viewstamped.internal.protocol.replica.options.PolicyTiming.WATCH_INTERVAL_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the order of the times in {@link PolicyTiming}.
 */
class PolicyTimingTests {

	// @formatter:off
	static final List<Row> ROWS = List.of(
		new Row("two rounds see the same founders",                 2 * SEARCH_INTERVAL_NANOS,                      STABLE_NANOS),
		new Row("no single round ends the patience",                WATCH_INTERVAL_NANOS + MIN_PROBE_TIMEOUT_NANOS, PATIENCE_NANOS),
		new Row("a founder waits for those that start over",        STABLE_NANOS + SEARCH_INTERVAL_NANOS,           PATIENCE_NANOS),
		new Row("others probe a suspended replica before it exits", WATCH_INTERVAL_NANOS + MIN_PROBE_TIMEOUT_NANOS, SUSPENDED_DRAIN_NANOS),
		new Row("a repeated stage is not taken for a restart",      STAGE_NANOS + MIN_PROBE_TIMEOUT_NANOS,          REPORT_AGE_NANOS),
		new Row("a rival can form again before a group resumes",    PATIENCE_NANOS + STABLE_NANOS,                  RESUME_NANOS));
	// @formatter:on

	@ParameterizedTest
	@FieldSource("ROWS")
	void timesAreInOrder(Row row) {
		assertThat(row.shorter()).as(row.purpose()).isLessThan(row.longer());
	}

	record Row(String purpose, long shorter, long longer) {
	}

}
