package dev.viewstamped.internal.protocol.replica.report;

import java.util.List;

/**
 * A completed view change, as one replica experienced it.
 *
 * @param epoch the epoch
 * @param view the view in which the replica became normal
 * @param primary the primary of that view
 * @param previousPrimary the primary of the view in which the replica was normal before
 * @param reason why the replica left that view
 * @param skippedPrimaries the primaries of the views in between that the replica entered,
 * but that did not start
 * @param pauseNanos for how long this replica had no primary that accepted commands, or
 * -1 if it cannot tell
 */
public record ViewChangeReport(long epoch, long view, int primary, int previousPrimary, Reason reason,
		List<Integer> skippedPrimaries, long pauseNanos) {

	/**
	 * Why a replica left a view.
	 */
	public enum Reason {

		/** The primary sent nothing for the view-change timeout. */
		PRIMARY_SILENT,

		/**
		 * The connection to the primary was lost, and no process listens at its address.
		 */
		PRIMARY_GONE,

		/** The primary restarted without its state. */
		PRIMARY_RESTARTED,

		/** The primary stepped down, for a reason that only it knows. */
		STEP_DOWN,

		/** This replica stepped down because it lost contact with a quorum. */
		QUORUM_LOST,

		/**
		 * This replica stepped down because commits, view confirmations or its disk made
		 * no progress.
		 */
		STALLED,

		/**
		 * The primary transferred leadership. Only the primary knows whether an operator
		 * asked for it.
		 */
		LEADERSHIP_TRANSFER,

		/**
		 * The primary transferred leadership because its application is about to stop.
		 */
		PRIMARY_STOPPING,

		/**
		 * The primary transferred leadership because its application had never been
		 * ready.
		 */
		NOT_READY,

		/** The primary transferred leadership because its process was slow. */
		SLOW_PROCESS,

		/**
		 * The primary transferred leadership because it waited for its temporary disk.
		 */
		SLOW_SWEEP,

		/** The primary transferred leadership because it waited for its checkpoint. */
		SLOW_CHECKPOINT,

		/** This replica transferred leadership to a member that runs a newer release. */
		UPGRADE,

		/** The other members changed the view, and this replica does not know why. */
		FOLLOWED

	}

}
