package dev.viewstamped.internal.json.mapper;

/**
 * Signals that a {@code DirectCodec} cannot handle a type, a value or its JSON, so that
 * Jackson must. This is routine, so the exception has no stack trace.
 */
public final class NotDirectException extends Exception {

	private static final long serialVersionUID = 1L;

	public NotDirectException() {
		super(null, null, false, false);
	}

	public static void require(boolean condition) throws NotDirectException {
		if (!condition) {
			throw new NotDirectException();
		}
	}

}
