package dev.viewstamped.internal.protocol.replica.report;

import java.util.Locale;

import dev.viewstamped.internal.protocol.model.Obstacle;

/**
 * Why the primary holds commands back, and how much.
 *
 * @param cause what the commands wait for
 * @param memberId the replica that has the cause
 * @param bytesPerSecond the rate at which the log may grow, or 0 if commands are stopped
 */
public record WriteLimit(Cause cause, int memberId, long bytesPerSecond) {

	/** What commands wait for. */
	public enum Cause {

		/** Too many entries wait for the acknowledgements of a quorum. */
		REPLICATION,

		/** A member that the quorum needs waits for its disk. */
		DISK,

		/** A log cannot be truncated until a checkpoint is finished. */
		CHECKPOINT,

		/** Too many committed entries have yet to be applied. */
		APPLY,

		/** Old pages must leave the heap before more entries are applied. */
		SWEEP,

		/** A replica is fetching a checkpoint. */
		CATCH_UP;

		/** Return the cause if commits wait for a member with the given obstacle. */
		public static Cause of(Obstacle obstacle) {
			return switch (obstacle) {
				case DISK -> DISK;
				case CHECKPOINT -> CHECKPOINT;
				case SWEEP -> SWEEP;
				case STATE_TRANSFER -> CATCH_UP;
				case NONE, NO_PRIMARY -> REPLICATION;
			};
		}

		public String label() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}

	}

}
