package dev.viewstamped.internal.handler;

import dev.viewstamped.internal.support.StartupException;

/**
 * Thrown when the annotation of an idempotency key or a partition key cannot work where
 * it is.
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
