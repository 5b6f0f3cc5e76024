package dev.viewstamped.internal.handler.failure;

import java.util.Set;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;

/**
 * Thrown when the arguments of a command or query violate constraints. Its own type
 * distinguishes it from violations elsewhere in the application, which need not be the
 * fault of an HTTP client.
 */
@SuppressWarnings("serial")
public final class InvalidCallException extends ConstraintViolationException {

	public InvalidCallException(Set<? extends ConstraintViolation<?>> violations) {
		super(violations);
	}

}
