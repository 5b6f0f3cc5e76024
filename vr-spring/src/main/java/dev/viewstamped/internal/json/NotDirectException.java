package dev.viewstamped.internal.json;

/**
 * Signals that a type, a value or its JSON is beyond a {@link DirectCodec}. This is
 * routine, so the exception has no stack trace.
 */
final class NotDirectException extends Exception {

	private static final long serialVersionUID = 1L;

	NotDirectException() {
		super(null, null, false, false);
	}

	static void require(boolean condition) throws NotDirectException {
		if (!condition) {
			throw new NotDirectException();
		}
	}

}
