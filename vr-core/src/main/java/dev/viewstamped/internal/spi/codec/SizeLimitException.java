package dev.viewstamped.internal.spi.codec;

/**
 * Thrown when a value does not fit within the size limit of a {@link ByteWriter}.
 */
public final class SizeLimitException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	SizeLimitException(long neededBytes, int maxBytes) {
		super("The data needs " + neededBytes + " bytes, but the limit is " + maxBytes, null, false, false);
	}

}
