package dev.viewstamped.internal.status;

import java.util.List;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.ClockReport.MemberClock;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClockWatch}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ClockWatchTests {

	private static final long SECOND = 1_000_000_000;

	private final ClockWatch watch = new ClockWatch(LogFactory.getLog(ClockWatchTests.class), SECOND);

	private long nowNanos;

	@Test
	void wrongTimeIsLoggedOnceIfItLasts(CapturedOutput output) {
		observe(1, offset(3600));
		observe(1, offset(0));
		assertThat(output).doesNotContain("clock");
		observe(5, offset(3600));
		assertThat(lines(output, "The clock of member 2 is 3600 s ahead of the quorum's time")).singleElement()
			.asString()
			.contains("WARN");
		observe(5, offset(0));
		assertThat(lines(output, "The clock of member 2 is back in sync")).hasSize(1);
		observe(5, offset(-60));
		assertThat(lines(output, "The clock of member 2 is 60 s behind the quorum's time")).hasSize(1);
	}

	@Test
	void wrongRateIsLoggedOnceEvenIfItIsNearTheLimit(CapturedOutput output) {
		observe(2, rate(1.2, true));
		observe(2, rate(1.049, false));
		observe(2, rate(1.051, true));
		assertThat(lines(output, "clock of member 2")).singleElement()
			.asString()
			.contains("WARN", "The clock of member 2 runs 20 % faster than the clocks of a majority");
		observe(2, rate(1.001, false));
		assertThat(lines(output, "The clock of member 2 runs at the right rate again")).hasSize(1);
		observe(2, rate(0.9, true));
		assertThat(lines(output, "runs 10 % slower")).hasSize(1);
	}

	@Test
	void servingWithoutAgreementIsLoggedOnce(CapturedOutput output) {
		this.watch.accept("Member 0", ClockReport.NONE, false, -9 * SECOND);
		this.watch.accept("Member 0", ClockReport.NONE, false, -SECOND);
		observe(1, ClockReport.NONE);
		observe(1, offset(0));
		assertThat(output).doesNotContain("clock");
		observe(5, ClockReport.NONE);
		this.watch.accept("Member 0", ClockReport.NONE, false, this.nowNanos);
		observe(5, ClockReport.NONE);
		assertThat(lines(output, "No majority of the clocks agrees")).singleElement().asString().contains("WARN");
		observe(5, offset(0));
		assertThat(lines(output, "A majority of the clocks agrees on the time again")).hasSize(1);
	}

	@Test
	void membersThatAreDownAreNotMistakenForWrongClocks(CapturedOutput output) {
		observe(5, withoutAgreement(0L, 0L, null, null));
		assertThat(output).contains("Too few members respond").doesNotContain("Compare the clocks");
		observe(5, offset(0));
		observe(5, withoutAgreement(0L, 9 * SECOND, null));
		assertThat(output).contains("Compare the clocks");
	}

	@Test
	void stepAndTimeAheadAreLoggedOnceWithTheirEnds(CapturedOutput output) {
		observe(5, new ClockReport(0, 1, 7200 * SECOND, 0, 1, List.of()));
		observe(5, new ClockReport(0, 1, 0, 600 * SECOND, 1, List.of()));
		observe(5, offset(0));
		assertThat(List.of("stepped forward by 2 hours", "No step of the clocks", "is 10 min ahead",
				"no longer far ahead"))
			.allSatisfy((text) -> assertThat(lines(output, text)).hasSize(1));
	}

	private static ClockReport withoutAgreement(@Nullable Long... offsetsNanos) {
		return new ClockReport(0, -1, 0, 0, 1,
				IntStream.range(0, offsetsNanos.length)
					.mapToObj((member) -> new MemberClock(member, offsetsNanos[member], 0, 1, false, true))
					.toList());
	}

	private void observe(int seconds, ClockReport report) {
		for (int i = 0; i < seconds; i++) {
			this.watch.accept("Member 0", report, true, this.nowNanos);
			this.nowNanos += SECOND;
		}
	}

	private static ClockReport offset(long seconds) {
		return new ClockReport(0, 1, 0, 0, 1,
				List.of(new MemberClock(2, seconds * SECOND, seconds * SECOND, 1, false, true)));
	}

	private static ClockReport rate(double rate, boolean wrong) {
		return new ClockReport(0, 1, 0, 0, 1, List.of(new MemberClock(2, 0L, 0, rate, wrong, !wrong)));
	}

	private static List<String> lines(CapturedOutput output, String text) {
		return output.getAll().lines().filter((line) -> line.contains(text)).toList();
	}

}
