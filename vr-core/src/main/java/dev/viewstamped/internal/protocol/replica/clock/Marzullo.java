package dev.viewstamped.internal.protocol.replica.clock;

import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Marzullo's algorithm, which finds the time on which enough clocks agree although some
 * are wrong. It sweeps over the ends of their intervals in order, and counts how many
 * intervals are open.
 * <p>
 * The algorithm is from K. Marzullo, <i>Maintaining the Time in a Distributed System</i>
 * (PhD thesis, Stanford University, 1984). TigerBeetle applies it to Viewstamped
 * Replication ({@code marzullo.zig} and {@code clock.zig}), and selects the range that
 * the most intervals cover. A wrong clock can move that range away from the true time, by
 * overlapping the right clocks only at their edge. This class therefore implements the
 * variant in K. Marzullo, <i>Tolerating Failures of Continuous-Valued Sensors</i> (ACM
 * TOCS 8(4), 1990), whose result contains the true time whenever enough intervals do.
 */
final class Marzullo {

	private Marzullo() {
	}

	/**
	 * Return the smallest interval that contains every point that lies in enough of the
	 * given intervals.
	 * @param intervals the intervals
	 * @param needed in how many of them a point must lie, at least 1
	 * @return the interval, or {@code null} if there is no such point
	 */
	static @Nullable Interval span(List<Interval> intervals, int needed) {
		int count = intervals.size();
		long[] starts = new long[count];
		long[] ends = new long[count];
		for (int i = 0; i < count; i++) {
			starts[i] = intervals.get(i).firstNanos();
			ends[i] = intervals.get(i).lastNanos();
		}
		Arrays.sort(starts);
		Arrays.sort(ends);
		Interval span = null;
		int started = 0;
		for (int ended = 0; ended < count; ended++) {
			// Starts come before equal ends, because intervals that touch share a point
			while (started < count && starts[started] <= ends[ended]) {
				started++;
			}
			if (started - ended >= needed) {
				span = new Interval((span != null) ? span.firstNanos() : starts[ended + needed - 1], ends[ended]);
			}
		}
		return span;
	}

}
