package dev.viewstamped.internal.handler;

/**
 * Thrown when a handler's result cannot be serialized as JSON.
 */
@SuppressWarnings("serial")
class UnwritableResultException extends RuntimeException {

	UnwritableResultException(String message, Throwable cause) {
		super(message, cause);
	}

}
