package dev.viewstamped.sample.config.store;

/**
 * Thrown when the name of an application, a profile or a key is not valid.
 */
@SuppressWarnings("serial")
public class InvalidNameException extends RuntimeException {

	InvalidNameException(String message) {
		super(message);
	}

}
