package dev.viewstamped.internal.protocol.replica.clock;

import java.util.Arrays;

/**
 * Compares the clock rates of a group's members. All rates are multiples of this
 * replica's own, which may be the wrong one, so a member is judged against a majority.
 */
public final class Rates {

	private final double[] sorted;

	private final int majority;

	/**
	 * Create an instance.
	 * @param rates the rate of each member, or {@code NaN} if it is unknown
	 * @param majority the size of a majority of the members
	 */
	public Rates(double[] rates, int majority) {
		double[] known = rates.clone();
		// NaN sorts last
		Arrays.sort(known);
		int count = known.length;
		while (count > 0 && Double.isNaN(known[count - 1])) {
			count--;
		}
		this.sorted = Arrays.copyOf(known, count);
		this.majority = majority;
	}

	/**
	 * Return a clock rate divided by the median of the members' clock rates. For an even
	 * count, the median is the value between the middle two that is closest to 1.
	 */
	public double relativeToMedian(double rate) {
		int count = this.sorted.length;
		return (count > 0) ? rate / Math.max(this.sorted[(count - 1) / 2], Math.min(1, this.sorted[count / 2])) : rate;
	}

	/**
	 * Return whether a rate is too fast, or too slow, compared with a majority's rates.
	 */
	public boolean isWrong(double rate) {
		int count = this.sorted.length;
		return count >= this.majority && (rate > this.sorted[this.majority - 1] * (1 + RateMeter.TOLERANCE)
				|| rate < this.sorted[count - this.majority] * (1 - RateMeter.TOLERANCE));
	}

	/**
	 * Return the rate of this replica's clock as a multiple of the slowest member's.
	 * @return the factor, which is at least 1, and infinite if that clock has stopped
	 */
	public double lead() {
		return (this.sorted.length > 0 && this.sorted[0] < 1) ? 1 / Math.max(0, this.sorted[0]) : 1;
	}

}
