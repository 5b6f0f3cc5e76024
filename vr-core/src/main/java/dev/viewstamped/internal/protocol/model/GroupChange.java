package dev.viewstamped.internal.protocol.model;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Progress report on the latest reconfiguration, for operators: its phase and the state
 * of each member.
 *
 * @param epoch the epoch
 * @param phase the phase of the reconfiguration
 * @param members the current, prospective and replaced members
 * @param waitingFor a human-readable description of what the reconfiguration is waiting
 * for, or {@code null} if it is not waiting
 */
public record GroupChange(long epoch, Phase phase, List<MemberProgress> members, @Nullable String waitingFor) {

	public GroupChange {
		members = List.copyOf(members);
	}

	/**
	 * The phase of a reconfiguration.
	 */
	public enum Phase {

		/** The group has not been reconfigured since bootstrap. */
		NONE,

		/** The new members are fetching the state. */
		WARMING,

		/** The reconfiguration is in the log but is not known to be committed. */
		COMMITTING,

		/** The new epoch has started, but CHECKEPOCH has not been applied in it yet. */
		TRANSITIONING,

		/** CHECKEPOCH has been applied in the epoch. */
		COMPLETE

	}

	/**
	 * The progress of one member.
	 *
	 * @param memberId the member ID
	 * @param address the member's address
	 * @param state one of {@code member}, {@code standby}, {@code warming},
	 * {@code transitioning}, {@code replaced} or {@code unreachable}
	 * @param lag the number of entries that the member has not acknowledged, or -1 if
	 * unknown
	 */
	public record MemberProgress(int memberId, String address, String state, long lag) {

	}

}
