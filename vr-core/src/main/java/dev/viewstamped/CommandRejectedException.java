package dev.viewstamped;

/**
 * Thrown when a command or query was rejected because the group is busy, the request is
 * too large, the primary has no handler for it, or its changes would exceed the state
 * quota. The command did not take effect.
 */
@SuppressWarnings("serial")
public class CommandRejectedException extends VrException {

	private final Reason reason;

	private final boolean retryable;

	/**
	 * Create a new exception with the given reason.
	 * @param message the detail message
	 * @param reason the reason for the rejection
	 */
	public CommandRejectedException(String message, Reason reason) {
		this(message, reason, switch (reason) {
			case BUSY, UNKNOWN_COMMAND, INDEX_INCOMPLETE -> true;
			case TOO_LARGE, OTHER, STATE_FULL -> false;
		});
	}

	/**
	 * Create a new exception whose reason does not decide whether it is retryable.
	 * @param message the detail message
	 * @param reason the reason for the rejection
	 * @param retryable whether the same command may succeed later
	 */
	public CommandRejectedException(String message, Reason reason, boolean retryable) {
		super(message, null);
		this.reason = reason;
		this.retryable = retryable;
	}

	/**
	 * Create a new exception with the reason {@link Reason#BUSY} if it is retryable, or
	 * {@link Reason#OTHER} if it is not.
	 * @param message the detail message
	 * @param retryable whether the same command may succeed later
	 */
	public CommandRejectedException(String message, boolean retryable) {
		this(message, retryable ? Reason.BUSY : Reason.OTHER);
	}

	/**
	 * Return whether the same command may succeed later.
	 * @return {@code true} if the group was busy, or if the command may succeed once a
	 * deployment or an index is complete, or once events or timers that fill their share
	 * of the quota have been processed; {@code false} if a retry alone will not help
	 */
	public boolean isRetryable() {
		return this.retryable;
	}

	/**
	 * Return the reason for the rejection.
	 * @return the reason
	 */
	public Reason getReason() {
		return this.reason;
	}

	/**
	 * The reason why a command or query was rejected.
	 */
	public enum Reason {

		/** A capacity limit was reached. The same command may succeed later. */
		BUSY,

		/** The command, or the result of the query, exceeds the size limit. */
		TOO_LARGE,

		/**
		 * The primary has no handler for the command or query. This may be temporary
		 * during a rolling upgrade.
		 */
		UNKNOWN_COMMAND,

		/** Any other reason that a retry alone will not resolve. */
		OTHER,

		/**
		 * The command's changes would exceed the state quota
		 * ({@code vr.limits.state-size}) or a share of it. The handler ran, but none of
		 * its changes, events or timers were committed. The command can succeed after
		 * entries are removed or the quota is raised.
		 */
		STATE_FULL,

		/**
		 * The call needs an index that is still being built. The same call can succeed
		 * when the index is complete.
		 */
		INDEX_INCOMPLETE

	}

}
