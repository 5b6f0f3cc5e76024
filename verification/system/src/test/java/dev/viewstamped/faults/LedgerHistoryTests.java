package dev.viewstamped.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import dev.viewstamped.faults.ChaosApplication.Firing;
import dev.viewstamped.faults.LedgerHistory.Outcome;
import dev.viewstamped.faults.LedgerHistory.Read;
import dev.viewstamped.faults.LedgerHistory.Write;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Shows that each check of the {@link ChaosVerification}'s ledger can fail.
 */
class LedgerHistoryTests {

	private final List<Write> writes = new ArrayList<>(List.of(new Write(1, 0, false, 0, 10, Outcome.ACKNOWLEDGED, 0),
			new Write(2, 0, false, 20, 30, Outcome.ACKNOWLEDGED, 1), new Write(3, 0, false, 5, 6, Outcome.UNKNOWN, -1),
			new Write(4, 0, false, 40, 50, Outcome.REFUSED, -1)));

	private final List<Read> reads = new ArrayList<>();

	@Test
	void writeWithUnknownOutcomeMayHappenLateOrNever() {
		assertThat(violations(1, 2)).isEmpty();
		assertThat(violations(1, 2, 3)).isEmpty();
	}

	@Test
	void wrongLedgersAreRejected() {
		assertThat(violations(1)).containsExactly("Lost");
		assertThat(violations(1, 3, 2)).containsExactly("Reordered");
		assertThat(violations(1, 2, 3, 3)).containsExactly("Applied twice");
		assertThat(violations(1, 2, 4)).containsExactly("Applied although refused");
		assertThat(violations(1, 2, 5)).containsExactly("Never sent");
	}

	@Test
	void writeMustNotOvertakeOneThatHadEnded() {
		this.writes.add(new Write(5, 0, false, 11, 19, Outcome.ACKNOWLEDGED, 2));
		assertThat(violations(1, 2, 5)).containsExactly("Not linearizable");
	}

	@ParameterizedTest
	@CsvSource({ "25, 26, 1,", "25, 26, 2,", "31, 32, 1, Not linearizable", "11, 12, 2, Not linearizable",
			"60, 61, 3, Lost after it was read" })
	void readMustSeeAStateOfItsOwnTime(long start, long end, long length, @Nullable String violation) {
		this.reads.add(new Read(0, start, end, length));
		assertThat(violations(1, 2)).isEqualTo(Stream.ofNullable(violation).toList());
	}

	@Test
	void readsMustNotGoBack() {
		this.reads.addAll(List.of(new Read(0, 21, 22, 2), new Read(1, 23, 24, 1)));
		assertThat(violations(1, 2)).containsExactly("Not linearizable");
	}

	@Test
	void timerMustFireOnceAndNotEarly() {
		Firing due = new Firing(10, 0);
		assertThat(timerViolations(due)).isEmpty();
		assertThat(timerViolations()).containsExactly("Timer never fired");
		assertThat(timerViolations(due, due, new Firing(20, 0))).hasSize(2)
			.containsOnly("Timer fired twice or without its write");
		assertThat(timerViolations(new Firing(10, -1))).containsExactly("Timer fired early");
	}

	private List<String> violations(long... ledger) {
		return kinds(new LedgerHistory(this.writes, this.reads).violations(LongStream.of(ledger).boxed().toList()));
	}

	private static List<String> timerViolations(Firing... firings) {
		return kinds(LedgerHistory.timerViolations(List.of(9L, 10L), List.of(firings)));
	}

	private static List<String> kinds(List<String> violations) {
		return violations.stream().map((violation) -> violation.substring(0, violation.indexOf(':'))).toList();
	}

}
