package dev.viewstamped.sample.config.store;

/**
 * Thrown by a command that would change an application outside its {@link Scope}. Nothing
 * was changed.
 */
@SuppressWarnings("serial")
public class OutOfScopeException extends RuntimeException {

	OutOfScopeException(String message) {
		super(message);
	}

}
