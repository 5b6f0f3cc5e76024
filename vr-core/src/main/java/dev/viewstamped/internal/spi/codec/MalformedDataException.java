package dev.viewstamped.internal.spi.codec;

import java.io.IOException;

/**
 * Thrown when bytes from the network or from disk are corrupt, incomplete or not in the
 * expected format.
 */
public final class MalformedDataException extends IOException {

	private static final long serialVersionUID = 1L;

	public MalformedDataException(String message) {
		super(message);
	}

}
