package dev.viewstamped.internal.handler;

import dev.viewstamped.internal.spi.StartupException;

/**
 * Thrown when an idempotency key or partition key annotation is on an element that does
 * not support it.
 */
@SuppressWarnings("serial")
final class MisplacedKeyException extends IllegalArgumentException {

	private final String reason;

	private final String action;

	MisplacedKeyException(String reason, String action) {
		super("The call cannot be sent, because %s. %s".formatted(reason, action));
		this.reason = reason;
		this.action = action;
	}

	StartupException in(BeanMethod method) {
		return method.invalid(this.reason, this.action);
	}

}
