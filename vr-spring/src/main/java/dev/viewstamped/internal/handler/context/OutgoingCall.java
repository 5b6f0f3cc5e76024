package dev.viewstamped.internal.handler.context;

import java.util.Map;

import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.internal.handler.CallEnvelope;

/**
 * The context of a call that is about to be sent.
 *
 * @param envelope what to send with the call
 * @param scope must be closed when the call has an outcome, on any thread
 */
public record OutgoingCall(CallEnvelope envelope, CallScope scope) {

	/** A call of the application that has no user, no headers and no trace. */
	static final OutgoingCall PLAIN = new OutgoingCall(CallEnvelope.EMPTY, CallScope.NONE);

	/** Return a call that has only a user. */
	public static OutgoingCall of(CallerPrincipal principal) {
		return new OutgoingCall(CallEnvelope.of(principal, Map.of(), Map.of()), CallScope.NONE);
	}

}
