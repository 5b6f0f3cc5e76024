package dev.viewstamped.internal.io.transport;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an attempt to connect to a member fails.
 */
final class ConnectFailedException extends Exception {

	private static final long serialVersionUID = 1L;

	private final Kind kind;

	private final transient @Nullable Refusal refusal;

	private ConnectFailedException(Kind kind, String message, @Nullable Refusal refusal) {
		super(message, null, false, false);
		this.kind = kind;
		this.refusal = refusal;
	}

	static ConnectFailedException of(String problem) {
		return of(problem, "");
	}

	/**
	 * Create an exception for a failure that the configuration of either application may
	 * have caused.
	 * @param cure the remedy to append to the problem, or an empty string if none is
	 * known
	 */
	static ConnectFailedException of(String problem, String cure) {
		return new ConnectFailedException(cure.isEmpty() ? Kind.PASSING : Kind.CURABLE, problem + cure, null);
	}

	static ConnectFailedException nobodyListens(String problem) {
		return new ConnectFailedException(Kind.NOBODY_LISTENS, problem, null);
	}

	static ConnectFailedException noAnswer() {
		return new ConnectFailedException(Kind.NO_ANSWER, "no answer", null);
	}

	static ConnectFailedException refused(Refusal refusal) {
		return new ConnectFailedException((refusal.reason() == Refusal.Reason.NOT_THERE) ? Kind.PASSING : Kind.CURABLE,
				"handshake refused: " + refusal.text(), refusal);
	}

	Kind kind() {
		return this.kind;
	}

	@Nullable Refusal refusal() {
		return this.refusal;
	}

	/**
	 * The kind of failure, which indicates what to expect from the next attempt.
	 */
	enum Kind {

		/** The attempt timed out. */
		NO_ANSWER,

		/**
		 * The host refused the connection because no process is listening on the port.
		 */
		NOBODY_LISTENS,

		/** Attempts will fail until an operator intervenes. */
		CURABLE,

		/** Any other failure, which is presumed to be transient. */
		PASSING

	}

}
