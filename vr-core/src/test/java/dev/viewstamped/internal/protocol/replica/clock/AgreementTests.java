package dev.viewstamped.internal.protocol.replica.clock;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Agreement}.
 */
class AgreementTests {

	private static final long MILLI = 1_000_000;

	private static final long SECOND = 1000 * MILLI;

	@Test
	void toleranceStartsAtOneMillisecond() {
		assertThat(Agreement.find(List.of(millis(0, 0), millis(-1, 2)), 2, SECOND))
			.isEqualTo(new Agreement(millis(-1, 1), 2 * (1 + 3) * MILLI));
	}

	@Test
	void toleranceIsDoubledUntilAMajorityOverlaps() {
		assertThat(Agreement.find(List.of(millis(0, 0), millis(20, 22), millis(5000, 5900)), 2, SECOND))
			.as("the wide sample does not agree, so it adds nothing to the error")
			.isEqualTo(new Agreement(millis(4, 16), 2 * (16 + 2) * MILLI));
	}

	@Test
	void toleranceEndsAtItsLimit() {
		assertThat(Agreement.find(List.of(millis(0, 0), millis(2000, 2000)), 2, SECOND))
			.isEqualTo(new Agreement(millis(1000, 1000), 2 * SECOND));
		assertThat(Agreement.find(List.of(millis(0, 0), millis(2001, 2001)), 2, SECOND)).isNull();
		assertThat(Agreement.find(List.of(millis(0, 0)), 2, SECOND)).isNull();
	}

	@Test
	void everyPointIsWithinTheErrorOfARightClock() {
		SplittableRandom random = new SplittableRandom(1);
		for (int run = 0; run < 2000; run++) {
			int size = random.nextInt(2, 8);
			long[] right = random.longs(size / 2 + 1, 0, 50 * MILLI).toArray();
			List<Interval> samples = new ArrayList<>();
			for (int i = 0; i < size; i++) {
				long clock = (i < right.length) ? right[i] : random.nextLong(-200 * MILLI, 200 * MILLI);
				samples.add(new Interval(clock - random.nextLong(20 * MILLI), clock + random.nextLong(20 * MILLI)));
			}
			Agreement agreement = Objects.requireNonNull(Agreement.find(samples, right.length, SECOND));
			Interval interval = agreement.interval();
			for (long point : new long[] { interval.firstNanos(), interval.middleNanos(), interval.lastNanos() }) {
				assertThat(Arrays.stream(right).map((clock) -> Math.abs(clock - point)).min().orElseThrow())
					.isLessThanOrEqualTo(agreement.errorNanos());
			}
		}
	}

	private static Interval millis(long first, long last) {
		return new Interval(first * MILLI, last * MILLI);
	}

}
