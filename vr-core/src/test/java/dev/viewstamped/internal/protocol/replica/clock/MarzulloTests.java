package dev.viewstamped.internal.protocol.replica.clock;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Marzullo}.
 */
class MarzulloTests {

	private static final int POINTS = 12;

	@Test
	void allIntervalsGiveTheirIntersection() {
		assertThat(Marzullo.span(List.of(new Interval(8, 12), new Interval(11, 13), new Interval(10, 12)), 3))
			.isEqualTo(new Interval(11, 12));
	}

	@Test
	void outlierIsIgnored() {
		assertThat(Marzullo.span(List.of(new Interval(8, 12), new Interval(11, 13), new Interval(14, 15)), 2))
			.isEqualTo(new Interval(11, 12));
	}

	/**
	 * The true time is 10. All three intervals overlap only from 18 to 20.
	 */
	@Test
	void wrongIntervalCannotPushTheResultAside() {
		assertThat(Marzullo.span(List.of(new Interval(0, 20), new Interval(5, 20), new Interval(18, 30)), 2))
			.isEqualTo(new Interval(5, 20));
	}

	@Test
	void resultSpansSeparateRanges() {
		assertThat(Marzullo.span(List.of(new Interval(0, 10), new Interval(1, 2), new Interval(8, 9)), 2))
			.isEqualTo(new Interval(1, 9));
	}

	@Test
	void intervalsThatTouchShareAPoint() {
		assertThat(Marzullo.span(List.of(new Interval(1, 2), Interval.point(2), new Interval(2, 3)), 3))
			.isEqualTo(Interval.point(2));
	}

	@Test
	void thereIsNoResultWithoutEnoughOverlap() {
		assertThat(Marzullo.span(List.of(new Interval(1, 2), new Interval(3, 4)), 2)).isNull();
		assertThat(Marzullo.span(List.of(new Interval(1, 2)), 2)).isNull();
		assertThat(Marzullo.span(List.of(), 1)).isNull();
	}

	@Test
	void resultEqualsThatOfTryingEveryPoint() {
		SplittableRandom random = new SplittableRandom(1);
		for (int run = 0; run < 2000; run++) {
			List<Interval> intervals = new ArrayList<>();
			for (int i = random.nextInt(8); i > 0; i--) {
				long first = random.nextLong(-POINTS, POINTS);
				intervals.add(new Interval(first, random.nextLong(first, POINTS)));
			}
			for (int needed = 1; needed <= intervals.size(); needed++) {
				assertThat(Marzullo.span(intervals, needed)).as("%d of %s", needed, intervals)
					.isEqualTo(tryEveryPoint(intervals, needed));
			}
		}
	}

	private static @Nullable Interval tryEveryPoint(List<Interval> intervals, int needed) {
		Interval span = null;
		for (long point = -POINTS; point < POINTS; point++) {
			int covering = 0;
			for (Interval interval : intervals) {
				covering += interval.contains(point) ? 1 : 0;
			}
			if (covering >= needed) {
				span = new Interval((span != null) ? span.firstNanos() : point, point);
			}
		}
		return span;
	}

}
