package dev.viewstamped.internal.protocol.replica.report;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Report on the clocks of the group, as seen by this replica.
 *
 * @param correctionNanos the offset from the replica's wall clock to the group's time
 * @param errorNanos how far the group's time can be from the true time, or -1 if no
 * majority of the clocks agrees
 * @param stepNanos the size of a sudden jump of the members' wall clocks that the group's
 * time has not followed yet (negative if backwards), or 0
 * @param aheadNanos how far the group's time is ahead of the clocks, or 0
 * @param lead the rate of this replica's clock as a multiple of the slowest member's, as
 * last measured, and at least 1
 * @param members the clocks of this replica and of the other members
 */
public record ClockReport(long correctionNanos, long errorNanos, long stepNanos, long aheadNanos, double lead,
		List<MemberClock> members) {

	public static final ClockReport NONE = new ClockReport(0, -1, 0, 0, 1, List.of());

	/** How long a large jump of the clocks must last before the group follows it. */
	public static final long STEP_DELAY_NANOS = 300_000_000_000L;

	/**
	 * Return whether a majority of the clocks agrees on the time.
	 */
	public boolean isAgreed() {
		return this.errorNanos >= 0;
	}

	public @Nullable MemberClock of(int memberId) {
		return this.members.stream().filter((clock) -> clock.memberId() == memberId).findFirst().orElse(null);
	}

	/**
	 * The clocks of one machine.
	 *
	 * @param memberId the member ID
	 * @param offsetNanos how far its wall clock is ahead of the group's time, or
	 * {@code null} without a recent reading
	 * @param aheadNanos how far its wall clock is at least ahead (negative if behind), or
	 * 0 unless that is far enough for the clock to count as wrong
	 * @param rate the rate of its monotonic clock as a multiple of the median rate, or
	 * {@code NaN} if it is unknown
	 * @param wrongRate whether that rate is too far from the rates of a majority
	 * @param countsForLeases whether this replica trusts that rate enough to count the
	 * member towards the quorum for a read lease
	 */
	public record MemberClock(int memberId, @Nullable Long offsetNanos, long aheadNanos, double rate, boolean wrongRate,
			boolean countsForLeases) {

		/**
		 * Return whether the clock shows a wrong time or runs at a wrong rate.
		 */
		public boolean isWrong() {
			return this.aheadNanos != 0 || this.wrongRate;
		}

	}

}
