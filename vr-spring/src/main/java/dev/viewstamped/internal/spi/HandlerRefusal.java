package dev.viewstamped.internal.spi;

import dev.viewstamped.CommandRejectedException;

/**
 * Thrown by the library inside a handler when the call cannot be served yet. Unlike the
 * handler's own exceptions, it reaches the caller as a {@link CommandRejectedException}.
 */
@SuppressWarnings("serial")
public final class HandlerRefusal extends CommandRejectedException {

	public HandlerRefusal(String message, Reason reason) {
		super(message, reason);
	}

	public HandlerRefusal(String message, Reason reason, boolean retryable) {
		super(message, reason, retryable);
	}

}
