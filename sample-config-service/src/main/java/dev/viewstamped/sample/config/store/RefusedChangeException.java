package dev.viewstamped.sample.config.store;

/**
 * Thrown by a command that the current state does not allow. Nothing was changed.
 */
@SuppressWarnings("serial")
public class RefusedChangeException extends RuntimeException {

	RefusedChangeException(String message) {
		super(message);
	}

}
