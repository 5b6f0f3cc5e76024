package dev.viewstamped;

/**
 * Thrown when a command or query was refused: the group is busy, the command is too
 * large, the primary has no handler for it, or its changes do not fit into the state
 * quota. The command did not happen.
 */
@SuppressWarnings("serial")
public class CommandRejectedException extends VrException {

	private final Reason reason;

	/**
	 * Create an exception.
	 * @param message why the command was refused
	 * @param reason the kind of refusal
	 */
	public CommandRejectedException(String message, Reason reason) {
		super(message, null);
		this.reason = reason;
	}

	/**
	 * Create an exception without a special reason.
	 * @param message why the command was refused
	 * @param retryable whether the same command may succeed later
	 */
	public CommandRejectedException(String message, boolean retryable) {
		this(message, retryable ? Reason.BUSY : Reason.OTHER);
	}

	/**
	 * Whether the same command may succeed later.
	 * @return {@code true} if the group was busy, or a newer release of the application
	 * may execute it once the primary runs that; {@code false} if a retry alone does not
	 * help
	 */
	public boolean isRetryable() {
		return this.reason == Reason.BUSY || this.reason == Reason.UNKNOWN_COMMAND;
	}

	/**
	 * The kind of refusal.
	 * @return the kind
	 */
	public Reason getReason() {
		return this.reason;
	}

	/**
	 * Why a command or query was refused.
	 */
	public enum Reason {

		/** A bound is reached; the same command may succeed later. */
		BUSY,

		/** The command, or the result of the query, is larger than it may be. */
		TOO_LARGE,

		/** The primary has no handler for it, or not yet, while releases are replaced. */
		UNKNOWN_COMMAND,

		/** Anything else that will not change by itself. */
		OTHER,

		/**
		 * The changes of the command would exceed the state quota
		 * ({@code vr.limits.state-size}) or a share of it. The handler has run, but none
		 * of its changes, events or timers were committed. The command can succeed after
		 * entries are removed or the quota is raised.
		 */
		STATE_FULL

	}

}
