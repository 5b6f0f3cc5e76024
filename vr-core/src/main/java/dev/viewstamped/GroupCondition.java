package dev.viewstamped;

import java.util.List;
import java.util.Locale;

/**
 * The reason why an instance cannot serve requests, or is not up to date.
 *
 * @param code the kind of problem. Base decisions on this, never on the message
 * @param unreachable the addresses of the members that this instance is waiting for and
 * cannot reach
 * @param message an explanation for operators, with the remedy if there is one
 */
public record GroupCondition(Code code, List<String> unreachable, String message) {

	public GroupCondition {
		unreachable = List.copyOf(unreachable);
	}

	/**
	 * The kinds of problem.
	 */
	public enum Code {

		/** Fewer than a quorum of members are reachable, or no primary is reachable. */
		NO_QUORUM,

		/** The replica is starting, joining the group, or recovering its state. */
		RECOVERING,

		/** The replica is fetching state that it lacks, or is a standby. */
		STATE_TRANSFER,

		/** Too many members lost their state. Acknowledged commands may be lost. */
		STATE_LOST,

		/** A peer belongs to a different group. */
		GROUP_MISMATCH,

		/** A peer or the local disk has a different member list. */
		MEMBER_MISMATCH,

		/** A peer has a different secret. */
		UNAUTHORIZED,

		/** A newer process has replaced this one as the member. */
		SUPERSEDED,

		/** The state or log of this replica differs from that of the quorum. */
		DIVERGED,

		/** An unexpected error stopped the replica or client. */
		HANDLER_ERROR,

		/** The disk failed, and the replica has stopped. */
		STORAGE_ERROR,

		/**
		 * The disk takes more than a second to answer, or more than the view-change
		 * timeout if that is shorter. The replica keeps serving, and resumes by itself.
		 */
		SLOW_DISK,

		/**
		 * The replica waits for a checkpoint or its temporary disk to free memory. It
		 * keeps serving, and resumes by itself.
		 */
		BACKPRESSURE,

		/**
		 * The process often stalls, because it is throttled or collects garbage. It still
		 * serves requests, but transfers leadership if another member is faster.
		 */
		SLOW_PROCESS,

		/**
		 * The files of the running replica were removed or replaced. It keeps serving,
		 * and writes its state again.
		 */
		FILES_LOST,

		/** The group uses versions that this process does not support. */
		OUTDATED,

		/** The replica is no longer a member. */
		RETIRED,

		/**
		 * A witness has discarded log entries that too few full members hold. The group
		 * still serves requests.
		 */
		UNDER_REPLICATED,

		/**
		 * No view can start, because only members that are unreachable hold some
		 * committed entries.
		 */
		MISSING_ENTRIES,

		/**
		 * The other groups of the application know a different group under this group's
		 * number. Either the number is used twice, or the group has lost its state.
		 */
		GROUP_REPLACED,

		/**
		 * The event loop is blocked, for example by a handler. The replica does not
		 * serve, and resumes by itself when the wait ends.
		 */
		STUCK_LOOP;

		/**
		 * Return the code as it appears in logs and in the Actuator endpoint.
		 * @return the name in lower case with hyphens, such as {@code no-quorum}
		 */
		public String label() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}

	}

}
