package dev.viewstamped.internal.protocol.replica.clock;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The time on which a majority of the clocks agrees. Even right clocks differ by more
 * than the error of their samples, so the samples are widened by a tolerance, which is
 * doubled until a majority of them overlaps.
 *
 * @param interval the interval from the first to the last point that lies in a majority
 * of the widened samples
 * @param errorNanos how far a point of the interval can be from the nearest right clock,
 * provided that a majority of the clocks is right
 */
public record Agreement(Interval interval, long errorNanos) {

	private static final long FIRST_TOLERANCE_NANOS = 1_000_000;

	/**
	 * Find the agreement with the smallest tolerance.
	 * @param samples at most one sample for each member
	 * @param majority the number of members that must agree
	 * @param maxToleranceNanos the greatest tolerance to try
	 * @return the agreement, or {@code null} if there is none
	 */
	public static @Nullable Agreement find(List<Interval> samples, int majority, long maxToleranceNanos) {
		if (samples.size() < majority) {
			return null;
		}
		long toleranceNanos = Math.min(FIRST_TOLERANCE_NANOS, maxToleranceNanos);
		Agreement agreement = within(toleranceNanos, samples, majority);
		while (agreement == null && toleranceNanos < maxToleranceNanos) {
			toleranceNanos = Math.min(2 * toleranceNanos, maxToleranceNanos);
			agreement = within(toleranceNanos, samples, majority);
		}
		return agreement;
	}

	/**
	 * Widen each clock sample by the tolerance, and return the interval in which a
	 * majority of them overlaps, if any. That interval is at most one widened sample wide
	 * and overlaps the widened sample of a correct clock, which bounds the error.
	 */
	private static @Nullable Agreement within(long toleranceNanos, List<Interval> samples, int majority) {
		List<Interval> widened = new ArrayList<>(samples.size());
		samples.forEach((sample) -> widened.add(sample.widenedBy(toleranceNanos)));
		Interval interval = Marzullo.span(widened, majority);
		if (interval == null) {
			return null;
		}
		long widestNanos = 0;
		for (int i = 0; i < samples.size(); i++) {
			if (widened.get(i).overlaps(interval)) {
				widestNanos = Math.max(widestNanos, samples.get(i).widthNanos());
			}
		}
		return new Agreement(interval, 2 * (toleranceNanos + widestNanos));
	}

}
