package dev.viewstamped.internal.protocol.replica.normal;

import dev.viewstamped.internal.protocol.replica.report.WriteLimit;
import org.jspecify.annotations.Nullable;

/**
 * How close the primary's resources are to their limits, and the {@link WriteLimit} that
 * follows from that. The lowest rate wins, and keeps its cause. Not in the paper.
 * <p>
 * From 80 % of a limit in bytes, the rate falls with the room that is left. It reaches
 * zero at 90 %, which leaves the rest to essential commands, such as lock renewals.
 *
 * @param stop a limit that stops even essential commands, if any
 * @param log the size of the log
 * @param unapplied the size of the entries that are not applied yet
 * @param catchUp the rate that a fetching replica has asked for, if any
 */
record WritePressure(@Nullable WriteLimit stop, Usage log, Usage unapplied, @Nullable WriteLimit catchUp) {

	/** Return the limit for ordinary commands, or {@code null} if there is none. */
	@Nullable WriteLimit limit() {
		return lower(lower(this.stop, this.log.limit()), lower(this.unapplied.limit(), this.catchUp));
	}

	/** Return whether essential commands must wait too. */
	boolean isFull() {
		return this.stop != null || this.log.isFull() || this.unapplied.isFull();
	}

	private static @Nullable WriteLimit lower(@Nullable WriteLimit first, @Nullable WriteLimit second) {
		return (first == null || (second != null && second.bytesPerSecond() < first.bytesPerSecond())) ? second : first;
	}

	/**
	 * The use of one limit, with the cause and the member that keep it from falling.
	 */
	record Usage(long bytes, double maxBytes, WriteLimit.Cause cause, int memberId) {

		private static final double PACED_FRACTION = 0.8;

		private static final double STOPPED_FRACTION = 0.9;

		/** The rate would use up the remaining room in this time. */
		private static final double HORIZON_SECONDS = 5;

		private @Nullable WriteLimit limit() {
			if (this.bytes <= PACED_FRACTION * this.maxBytes) {
				return null;
			}
			double roomBytes = Math.max(0, STOPPED_FRACTION * this.maxBytes - this.bytes);
			return new WriteLimit(this.cause, this.memberId, (long) (roomBytes / HORIZON_SECONDS));
		}

		private boolean isFull() {
			return this.bytes > this.maxBytes;
		}

	}

}
