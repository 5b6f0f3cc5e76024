package dev.viewstamped.internal.transport;

import dev.viewstamped.internal.protocol.handshake.Refusal;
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
	 * @param remedy the remedy to append to the problem, or an empty string if none is
	 * known
	 */
	static ConnectFailedException of(String problem, String remedy) {
		return new ConnectFailedException(remedy.isEmpty() ? Kind.TRANSIENT : Kind.MISCONFIGURED, problem + remedy,
				null);
	}

	static ConnectFailedException connectionRefused(String problem) {
		return new ConnectFailedException(Kind.CONNECTION_REFUSED, problem, null);
	}

	static ConnectFailedException timedOut() {
		return new ConnectFailedException(Kind.TIMEOUT, "no answer", null);
	}

	static ConnectFailedException refused(Refusal refusal) {
		return new ConnectFailedException(
				(refusal.reason() == Refusal.Reason.NOT_THERE) ? Kind.TRANSIENT : Kind.MISCONFIGURED,
				"handshake refused: " + refusal.message(), refusal);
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
		TIMEOUT,

		/**
		 * The host refused the connection because no process is listening on the port.
		 */
		CONNECTION_REFUSED,

		/** Attempts will fail until an operator intervenes. */
		MISCONFIGURED,

		/** Any other failure, which is presumed to be transient. */
		TRANSIENT

	}

}
