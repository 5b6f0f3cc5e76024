package dev.viewstamped.service;

/**
 * Thrown when a value that a command stores in a replicated map would not survive a JSON
 * round trip. Nothing that the command has changed is kept.
 */
@SuppressWarnings("serial")
final class UnkeepableValueException extends RuntimeException {

	UnkeepableValueException(String message, Throwable cause) {
		super(message, cause);
	}

}
