package dev.viewstamped.internal.io.transport;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when no link to a member could be made.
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
	 * A dial that failed because of how this or the other application is set up.
	 * @param cure what comes after it; empty if nobody knows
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
	 * What can be expected of the next dial.
	 */
	enum Kind {

		/** Nothing answered in time. */
		NO_ANSWER,

		/** The machine answered that no process listens there. */
		NOBODY_LISTENS,

		/** It will fail until an operator does something. */
		CURABLE,

		/** Anything else, as far as is known. */
		PASSING

	}

}
