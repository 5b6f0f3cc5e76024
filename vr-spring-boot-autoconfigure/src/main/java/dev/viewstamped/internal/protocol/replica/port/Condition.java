package dev.viewstamped.internal.protocol.replica.port;

import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * A condition that keeps a replica from serving: a code, and a message for operators.
 *
 * @param code one of the codes below
 * @param message what was found, and what to do about it
 * @param cause what was thrown, for the log; {@code null} if nothing was
 */
public record Condition(String code, String message, @Nullable Throwable cause) {

	/** Too few members are in contact. */
	public static final String NO_QUORUM = "no-quorum";

	/** The replica waits for the others to give it the state. */
	public static final String RECOVERING = "recovering";

	/** The replica fetches state that it lacks. */
	public static final String STATE_TRANSFER = "state-transfer";

	/** Too many members have lost their state for the rest to be trusted. */
	public static final String STATE_LOST = "state-lost";

	/** A peer belongs to another group. */
	public static final String GROUP_MISMATCH = "group-mismatch";

	/** A peer has another idea of the members. */
	public static final String MEMBER_MISMATCH = "member-mismatch";

	/** A peer has another secret. */
	public static final String UNAUTHORIZED = "unauthorized";

	/** A newer process has taken this member's place. */
	public static final String SUPERSEDED = "superseded";

	/** The state differs from that of the quorum. */
	public static final String DIVERGED = "diverged";

	/** A committed command could not be executed here. */
	public static final String HANDLER_ERROR = "handler-error";

	/** The disk failed. */
	public static final String STORAGE_ERROR = "storage-error";

	/** The group has agreed on versions that this process cannot do. */
	public static final String OUTDATED = "outdated";

	/** The replica is no longer a member. */
	public static final String RETIRED = "retired";

	/**
	 * A condition that no exception has caused.
	 * @param code one of the codes above
	 * @param message what was found, and what to do about it
	 */
	public Condition(String code, String message) {
		this(code, message, null);
	}

	/**
	 * The group has gone on to versions that this process cannot do.
	 * @param agreed what the group has agreed on
	 * @param able the newest that this process can do
	 */
	public static Condition outdated(Versions agreed, Versions able) {
		return new Condition(OUTDATED, "The group has agreed on " + agreed + ", and this process can do no more than "
				+ able + ". It has stopped. Start a release here that is as new as that of the other members.");
	}

	/**
	 * A later process is this member.
	 * @param found how that was found out
	 * @param howToStartOver what makes a replica of this process that is to go on
	 */
	public static Condition superseded(String found, String howToStartOver) {
		return new Condition(SUPERSEDED, found + ": this one serves nothing any more. Stop it, or, if it is the one "
				+ "that should go on, stop the other one. " + howToStartOver);
	}

}
